import { expect, test } from 'vitest';
import { getLegendTexts, getPreset, runTo, SCREENS } from '../../../engine/scene/support.ts';

const getLabels = (preset: string) => getLegendTexts(runTo(getPreset(preset), 0).draw(SCREENS.laptop.single).scene);

test.each([
  { label: 'visibility timeout', drawnIn: 'worker-dies', notDrawnIn: 'two-grab-one' },
  { label: 'progress', drawnIn: 'worker-dies', notDrawnIn: 'retry-at-once' },
])('the legend lists “$label” only if the run can draw it', ({ label, drawnIn, notDrawnIn }) => {
  expect(getLabels(drawnIn)).toContain(label);
  expect(getLabels(notDrawnIn)).not.toContain(label);
});
