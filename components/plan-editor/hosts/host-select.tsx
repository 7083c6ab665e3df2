'use client';
import MenuItem from '@mui/material/MenuItem';
import Select from '@mui/material/Select';
import { Field } from '@/components/ui/field';
import { Icon } from '@/components/ui/icons';
import { Mono } from '@/components/ui/mono';
import { useEditor, usePlan } from '../editor-context';

type HostSelectProps = {
  label: string;
  /** Index of the host in the plan; -1 for none. */
  value: number;
  /** Label of the empty option. */
  none: string;
  /** A name in the plan that matches no host. Shown until the user selects another option. */
  unknown?: string;
  hint?: string;
  onChange: (index: number) => void;
  /** Whether the selection can be cleared. */
  clearable?: boolean;
};

/** Value of the unknown host option. Differs from -1 so that the user can switch to the empty option. */
const strange = -2;

/** Selects one of the plan's hosts, listed by name and address. */
export function HostSelect({ label, value, none, unknown = '', hint, onChange, clearable = false }: HostSelectProps) {
  const plan = usePlan();
  const { readOnly } = useEditor();
  return (
    <Field label={label} hint={hint}>
      {({ id, ...described }) => (
        <Select<number>
          id={id}
          fullWidth
          displayEmpty
          readOnly={readOnly}
          inputProps={{ 'aria-label': label, ...described }}
          value={unknown !== '' ? strange : value < plan.hosts.length ? value : -1}
          onChange={(event) => onChange(event.target.value)}
          sx={{
            '& .MuiSelect-select': {
              display: 'flex',
              alignItems: 'center',
              gap: 2,
              // In a clearable select, the empty option is a real value and not a placeholder.
              color: value < 0 && !clearable ? 'var(--ink3)' : undefined,
            },
          }}
        >
          <MenuItem value={-1} disabled={!clearable}>
            {none}
          </MenuItem>
          {unknown !== '' && (
            <MenuItem value={strange} disabled>
              {unknown}
            </MenuItem>
          )}
          {plan.hosts.map((host, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the name is editable, so only the index is stable
            <MenuItem key={index} value={index}>
              <Icon name="host" size={14} />
              <span style={{ flex: 1, overflow: 'hidden', textOverflow: 'ellipsis' }}>
                {host.name || `#${index + 1}`}
              </span>
              <Mono style={{ color: 'var(--ink3)' }}>{host.address}</Mono>
            </MenuItem>
          ))}
        </Select>
      )}
    </Field>
  );
}
