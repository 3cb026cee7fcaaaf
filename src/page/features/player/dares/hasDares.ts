import type { SessionState } from '#runs/playback/types.ts';
import { listDareIds } from '../../../state/viewLink.ts';

export const hasDares = ({ isPlayground, scenario }: SessionState): boolean =>
  isPlayground && listDareIds(scenario).length > 0;
