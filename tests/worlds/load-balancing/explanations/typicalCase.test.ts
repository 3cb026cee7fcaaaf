import { expect, test } from 'vitest';
import { plainText } from '#engine/narration/wording.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getAutoscalerProps } from '#worlds/load-balancing/picture/autoscalerGauge.ts';
import { openLink } from '../../../runs/forks/support.ts';

const open = (actions: string, ms: number) => openLink(`#/play?s=sandbox-overload&r=7&do=${actions}&t=${ms}&e=7`);

function askAboutTimeouts(player: ReturnType<typeof open>): string {
  const { playground, state } = player;
  const recent = recordRun({ ...state.scenario, untilMs: state.viewMicros / 1_000 }, state.world).entries;
  const about = playground.caseFinders.gaveUp!(recent, state.frame);
  return player
    .askWhy(about)!
    .steps.map(({ text }) => plainText(text))
    .join(' ');
}

test('traces a timeout from overload, if only a few come from lost jobs', () => {
  for (let ms = 22_000; ms <= 25_000; ms += 250)
    expect(askAboutTimeouts(open('crash:worker-3@8000,set:processingMs=1500@10000', ms))).toMatch(
      /Jobs arrived faster/,
    );
});

test('traces a lost job, if most timeouts come from those', () => {
  expect(askAboutTimeouts(open('set:arrivalRatePerSecond=2@6000,crash:worker-3@8000', 20_000))).toMatch(
    /never arrived|which had job/,
  );
});

test('the autoscaler says that it counts lost jobs and dead workers', () => {
  const { frame } = open('crash:worker-1@8000,crash:worker-2@9000,set:scaleEveryMs=2000@16000', 32_000).state;
  expect(getAutoscalerProps({ view: frame.view, fold: frame.fold.bind(frame) } as never).labels[0]).toMatch(
    /including \d+ lost.*counting 2 that are down/,
  );
});
