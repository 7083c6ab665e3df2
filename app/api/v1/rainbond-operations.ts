import { preview, startedRun } from './answers';
import { type Operation, operation } from './operation';
import * as handlers from './run-handlers';

export const rainbondOperations: Operation[] = [
  operation(
    'GET /plans/{planId}/uninstall',
    'previewUninstall',
    'Names what would remove Rainbond.',
    handlers.previewUninstall,
    preview,
  ),
  operation(
    'POST /plans/{planId}/uninstall',
    'startUninstall',
    'Removes Rainbond, as previewUninstall named it with the same choices. `name` is the plan’s name.',
    handlers.startUninstall,
    startedRun,
  ),
  operation(
    'POST /plans/{planId}/console-move/preview',
    'previewConsoleMove',
    'Names what would move a Rainbond console out of Docker.',
    handlers.previewConsoleMove,
    preview,
  ),
  operation(
    'POST /plans/{planId}/console-move',
    'startConsoleMove',
    'Starts the move that previewConsoleMove named. `name` is the plan’s name.',
    handlers.startConsoleMove,
    startedRun,
  ),
];
