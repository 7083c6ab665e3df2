import { finding, type Outcome, passed } from '../../check';

const expanded = /\$\$|\$\([A-Z][A-Z0-9_]+\)/;

/** Prompts for the password, so that it never appears in a command. */
export const podPasswordByHand = () => `read -rsp 'Password: ' p; grep -cE '${expanded.source}' <<< "$p"`;

export const podPasswordSource = 'Kubernetes expands `$$` and `$(NAME)` in a container’s variables and arguments';

/**
 * Rainbond's operator copies a service's password into pod specs, where the kubelet turns `$$` into `$` and replaces
 * `$(NAME)` with a defined variable. Slipway can't escape it, because the operator also uses the value as it is.
 * The risk can be accepted: NAME may be undefined, or the Helm values may set another login.
 */
export const evaluatePodPassword = (password: string): Outcome =>
  expanded.test(password) ? finding('risk', { problem: 'expanded' }) : passed({ problem: 'none' });
