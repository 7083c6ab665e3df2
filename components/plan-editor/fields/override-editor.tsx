'use client';
import dynamic from 'next/dynamic';
import { useId } from 'react';
import { useEditor } from '../editor-context';
import { findingsAt } from '../section-status';
import { FieldFindings } from './plan-field';

// Loaded on demand, because CodeMirror is large and only two editor steps use it.
const CodeEditor = dynamic(async () => (await import('./code-editor')).CodeEditor, { ssr: false });

type OverrideEditorProps = {
  path: string;
  label: string;
  language: 'YAML' | 'TOML';
  placeholder: string;
  value: string;
  onChange: (value: string) => void;
};

/** Edits an override that is merged into generated configuration, and highlights lines with findings. */
export function OverrideEditor({ path, label, ...field }: OverrideEditorProps) {
  const { findings, readOnly } = useEditor();
  const id = useId();
  const own = findingsAt(findings, path);
  return (
    <div>
      <div
        style={{ display: 'flex', justifyContent: 'space-between', marginBottom: 5, fontSize: 12, lineHeight: '16px' }}
      >
        <span id={id} style={{ fontWeight: 500, color: 'var(--ink2)' }}>
          {label}
        </span>
        <span style={{ color: 'var(--ink3)' }}>{field.language}</span>
      </div>
      {/* Reserves the space while the editor loads. */}
      <div style={{ minHeight: 94 }}>
        <CodeEditor
          {...field}
          readOnly={readOnly}
          wrongLines={own.map((finding) => Number(finding.values.line))}
          attributes={{
            'data-path': path,
            'aria-labelledby': id,
            'aria-describedby': `${id}-findings`,
            'aria-invalid': String(own.some((finding) => finding.severity === 'block')),
            // Makes the horizontal scroll area reachable by keyboard for accessibility checkers.
            tabindex: '0',
          }}
        />
      </div>
      <FieldFindings id={`${id}-findings`} findings={own} />
    </div>
  );
}
