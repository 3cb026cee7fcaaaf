import { expect, test } from 'vitest';
import { getSlowLinkStyle } from '#engine/scene/network.ts';
import type { Mark, Scene } from '#engine/scene/scene.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { hideCauses } from '#runs/on-call/hideCauses.ts';
import { runIncident } from '#runs/on-call/incidentRun.ts';
import { createSession } from '#runs/playback/session.ts';
import { decks } from '#worlds/registry/incidents.ts';
import { SCREENS } from '../../engine/scene/support.ts';
import { stages } from '../../support/stages.ts';

const INCIDENTS = Object.values(decks).flatMap(({ incidents, remedies }) =>
  incidents.map((incident) => ({ ...incident, remedies })),
);

/** The page's picture at an alert, in a normal shift and in a hard one. */
function drawAlert(id: string, firstMove?: string): { readonly normal: Scene; readonly hard: Scene } {
  const incident = INCIDENTS.find((other) => other.id === id)!;
  const moves = firstMove ? [incident.remedies[firstMove]!.set, {}] : [{}];
  const { world, scenario, samples, alertIndex } = runIncident(incident, incident.seeds[0]!, moves);
  const viewMicros = samples[alertIndex]!.atMicros;
  const session = createSession({ world, scenario, viewMicros, isPlayground: true, now: () => 0 });
  const [normal, hard] = [stages[world.id]!, hideCauses(stages[world.id]!)].map((stage) =>
    createSceneController(session, stage, SCREENS.phone.single).picture(),
  );
  return { normal: normal!, hard: hard! };
}

const flatten = (marks: readonly Mark[]): readonly Mark[] =>
  marks.flatMap((mark) => [mark, ...flatten(mark.marks ?? [])]);

function listMarks({ background, staticObjects, nodes }: Scene): readonly Mark[] {
  return flatten([...background, ...[...staticObjects, ...nodes].flatMap(({ marks }) => marks)]);
}

function findCauseKind({ key = '', attributes }: Mark): string | undefined {
  if (/^fault (slow|fast|broken|clock)$|^poison$/.test(key)) return key;
  if (key.startsWith('cut ')) return 'cut';
  if (attributes.fill === 'var(--body-slow)') return 'blame';
  const { stroke, strokeDasharray } = getSlowLinkStyle(1);
  return attributes.stroke === stroke && attributes.strokeDasharray === strokeDasharray ? 'slow link' : undefined;
}

function listCauses(scene: Scene): readonly string[] {
  const hasNotice = scene.staticObjects.some(({ key }) => key === 'notices');
  const words = scene.nodes.map(({ state }) => state).join();
  return [
    ...listMarks(scene).flatMap((mark) => findCauseKind(mark) ?? []),
    ...(hasNotice ? ['notice'] : []),
    ...(/poison|broken|slow|hangs|import|overloaded|blocked on|traffic|outage|failed/.test(words) ? ['spoken'] : []),
  ];
}

const ALERTS = INCIDENTS.filter(({ canBeHard }) => canBeHard).flatMap(({ id, secondMoves = {} }) =>
  [undefined, ...Object.keys(secondMoves)].map((firstMove) => ({ id, firstMove })),
);

test.each(ALERTS)('nothing names the cause of $id in a hard shift (first move: $firstMove)', ({ id, firstMove }) => {
  const { normal, hard } = drawAlert(id, firstMove);
  expect(listCauses(hard)).toEqual([]);
  expect(hard.nodes.map(({ address }) => address)).toEqual(normal.nodes.map(({ address }) => address));
});

test.each([
  ['stream-1', ['poison', 'notice', 'spoken']],
  ['balancer-1', ['blame', 'spoken']],
  ['balancer-2', ['fault broken', 'spoken']],
  ['raft-1', ['slow link', 'notice']],
  ['raft-2', ['cut']],
  ['web-1', ['blame', 'spoken']],
])('a normal shift marks the cause of %s with %j', (id, causes) => {
  expect(listCauses(drawAlert(id).normal)).toEqual(expect.arrayContaining(causes));
});

test('a dead process still looks dead', () => {
  expect(listMarks(drawAlert('raft-4').hard).map(({ key }) => key)).toContain('fault crashed');
});
