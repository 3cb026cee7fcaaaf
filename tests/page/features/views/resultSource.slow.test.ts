import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { Verdicts } from '#engine/curriculum/verdict.ts';
import type { Evidence } from '#engine/scene/result/evidence.ts';
import { sideBySide } from '#engine/simulation/scenarios/sideBySide.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { useEvidenceStore } from '#page/features/views/evidenceStore.ts';
import { createResultSource } from '#page/features/views/Result/resultSource.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { facts } from '#worlds/raft/explanations/result/index.ts';
import { verdicts } from '#worlds/raft/teaching/verdicts.ts';
import { createTestSession, preset } from '../session/testSession.tsx';

const EVIDENCE: Evidence = { form: 'lanes', rows: 'process', kinds: ['crash'], title: 'The answer.' };

/** A source whose verdicts give the session's preset this evidence. */
function createSource(session: Session, evidence = EVIDENCE) {
  const id = session.getState().opened.preset!;
  const withEvidence: Verdicts = { [id]: { ...verdicts[id]!, evidence } };
  const { second } = getComparison(session).getState();
  const source = createResultSource(second ? [session, second] : [session], {
    facts,
    verdicts: withEvidence,
  });
  return (viewMicros: number) => {
    session.getState().seek(viewMicros);
    while (second?.getState().pendingSeekMicros !== undefined) second.getState().advance(0);
    return source(Infinity)!;
  };
}

const getVerdictMicros = (session: Session) =>
  playToVerdict(session.getState().world, session.getState().scenario).atMicros;

beforeAll(() => loadCatalogue('replicated-queue'));
afterEach(() => useEvidenceStore.setState({ fromStep: undefined }));

describe('the facts', () => {
  it('end at the playhead, and follow an action in the past and its undo', () => {
    const session = createTestSession('kill-the-leader');
    const readAt = createSource(session);
    const getCrashed = (micros: number) =>
      readAt(micros).runs[0]!.facts.flatMap(({ kind, process }) => (kind === 'crash' ? process : []));
    expect(getCrashed(1_000_000)).toEqual([]);
    session.getState().seek(600_000);
    session.getState().perform({ do: 'crash', target: 'server-4' });
    expect(getCrashed(1_000_000)).toEqual(['server-4']);
    expect(getCrashed(500_000)).toEqual([]);
    session.getState().undo();
    expect(getCrashed(1_000_000)).toEqual([]);
  });

  it('are withheld until the whole trace has been replayed', () => {
    const session = createTestSession('at-least-once');
    session.getState().seek(1_000_000);
    const source = createResultSource([session], { facts, verdicts });
    expect(source(0)).toBeUndefined();
    expect(source(Infinity)?.runs[0]?.untilMicros).toBe(1_000_000);
  });
});

describe('a preset’s evidence', () => {
  it('is decided from the verdict on, also after its condition has stopped holding', () => {
    const session = createTestSession('partition-3-2');
    const readAt = createSource(session);
    const verdictMicros = getVerdictMicros(session);
    expect(readAt(verdictMicros - 50_000)).toMatchObject({ evidence: EVIDENCE, isDecided: false });
    expect(readAt(verdictMicros).isDecided).toBe(true);
    expect(readAt(session.getState().untilMicros).isDecided).toBe(true);
    expect(session.getState().frame.metrics.get('leadersNow')?.value).toBe(1);
  });

  it('is not decided while the question waits for the user’s action', () => {
    const session = createTestSession('kill-the-leader');
    expect(createSource(session)(session.getState().untilMicros).isDecided).toBe(false);
  });

  it('doesn’t apply to a changed run', () => {
    const session = createTestSession('partition-3-2');
    session.getState().setSeed(99);
    expect(createSource(session)(1_000_000)).toMatchObject({ evidence: undefined, isDecided: false });
  });

  it('gives way to a step’s evidence, which is decided at the step’s moment', () => {
    const readAt = createSource(createTestSession('partition-3-2'));
    const evidence = { ...EVIDENCE, title: 'The goal.' };
    useEvidenceStore.setState({ fromStep: { evidence, decidedAtMicros: undefined } });
    expect(readAt(1_500_000)).toMatchObject({ evidence, isDecided: false });
    useEvidenceStore.setState({ fromStep: { evidence, decidedAtMicros: 700_000 } });
    expect([readAt(699_999).isDecided, readAt(700_000).isDecided]).toEqual([false, true]);
  });
});

describe('two runs', () => {
  it('are the `before` preset at its verdict, and this run at the playhead', () => {
    const before = createTestSession('at-least-once');
    const atVerdict = createSource(before)(getVerdictMicros(before)).runs[0]!;
    const { runs } = createSource(createTestSession('exactly-once'), { ...EVIDENCE, before: 'at-least-once' })(300_000);
    expect(runs).toEqual([
      { ...atVerdict, label: 'Before' },
      expect.objectContaining({ label: 'Now', untilMicros: 300_000 }),
    ]);
  });

  it('are the sides of a comparison, each as it runs alone', () => {
    const ids = ['at-least-once', 'exactly-once'] as const;
    const scenario = sideBySide(preset(ids[0]), preset(ids[1]), { first: 'A', second: 'B' });
    const session = createSession({ world: createTestSession(ids[0]).getState().world, scenario, now: () => 0 });
    const [first, second] = ids.map((id) => createSource(createTestSession(id))(1_200_000).runs[0]);
    expect(createSource(session)(1_200_000).runs).toEqual([
      { ...first, label: 'A' },
      { ...second, label: 'B' },
    ]);
  });
});
