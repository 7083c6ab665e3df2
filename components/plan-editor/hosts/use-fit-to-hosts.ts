import { fitToAddedHosts } from '@/lib/plan/rainbond/add-rainbond';
import { useEditor } from '../editor-context';

/** Returns a function that adapts the plan to added hosts. On an installed cluster, the user chooses their roles. */
export function useFitToHosts(): typeof fitToAddedHosts {
  const { installed } = useEditor();
  return installed ? (_before, after) => after : fitToAddedHosts;
}
