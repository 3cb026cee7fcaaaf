import { formatExactMs } from '#common/format/duration.ts';
import type { CommandOf, WorldTypes, WorldView } from '#engine/simulation/kernel/types.ts';
import { type PlaygroundSlider, parameterSlider, type SliderState } from '#engine/simulation/scenarios/sliders.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import type { PlaygroundButton } from './setup.ts';

/* The controls that several worlds' playgrounds share. */

type Range = Omit<SliderState, 'value'>;

export const formatPercent = (share: number): string => `${Math.round(share * 100)}%`;

export const formatRate = (rate: number, noun: string): string =>
  `${Number(rate.toFixed(2))} ${noun}${rate === 1 ? '' : 's'}/s`;

export const loadSlider = <W extends WorldTypes>(range: Range, noun = 'job'): PlaygroundSlider<W> =>
  parameterSlider<W>(
    {
      id: 'load',
      label: 'Load',
      parameter: 'arrivalRatePerSecond',
      format: (rate) => formatRate(rate, noun),
    },
    range,
  );

export const jobTimeSlider = <W extends WorldTypes>(range: Range): PlaygroundSlider<W> =>
  parameterSlider<W>({ id: 'job-time', label: 'Job time', parameter: 'processingMs', format: formatExactMs }, range);

export const lossSlider = <W extends WorldTypes>(max = 0.6): PlaygroundSlider<W> =>
  parameterSlider<W>(
    { id: 'loss', label: 'Message loss', parameter: 'messageLossProbability', format: formatPercent, isChance: true },
    { min: 0, max, step: 0.05 },
  );

export const delaySlider = <W extends WorldTypes>(range: Range): PlaygroundSlider<W> =>
  parameterSlider<W>({ id: 'delay', label: 'Network delay', parameter: 'linkMs', format: formatExactMs }, range);

export const findButton = <W extends WorldTypes>(actions: readonly StageAction<W>[], id: string): PlaygroundButton<W> =>
  actions.find((action) => action.id === id) as PlaygroundButton<W>;

/** Waits for a process whose crash does harm. If none turns up, it does what `button` does. */
export const waitingKillButton = <W extends WorldTypes>(
  button: PlaygroundButton<W>,
  text: string,
  findTarget: (view: WorldView<W>) => { readonly address: string } | undefined,
): PlaygroundButton<W> => ({
  ...button,
  wait: { text, isReady: (view) => findTarget(view) !== undefined },
  command(view) {
    const target = findTarget(view)?.address;
    return target === undefined ? button.command(view) : ({ do: 'crash', target } as CommandOf<W>);
  },
});
