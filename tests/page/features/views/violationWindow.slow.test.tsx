import { screen } from '@testing-library/react';
import { beforeAll, describe, expect, it } from 'vitest';
import type { ResultDrawing } from '#engine/scene/result/drawResult.ts';
import { drawOutcomes } from '#engine/scene/result/outcomes/drawOutcomes.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { OutcomeCharts } from '#page/features/views/Result/outcomes/OutcomeCharts.tsx';
import { getOutcomeReader } from '#page/features/views/Result/outcomes/outcomeReader.ts';
import { createResultSource } from '#page/features/views/Result/resultSource.ts';
import { findViolationWindow } from '#page/features/views/Result/violationWindow.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { complete } from '#runs/forks/task.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { facts } from '#worlds/raft/explanations/result/index.ts';
import { type LinearizableState, linearizable } from '#worlds/raft/model/invariants/linearizable.ts';
import { verdicts } from '#worlds/raft/teaching/verdicts.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { drawLegibly, getWords, STAGES } from '../../../support/legibleResult.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const MARK = /not linearizable/i;

beforeAll(() => loadCatalogue('replicated-queue'));

function playToEnd(preset: Parameters<typeof createTestSession>[0]): Session {
  const session = createTestSession(preset);
  session.getState().seek(session.getState().untilMicros);
  return session;
}

const findWindow = (session: Session) => findViolationWindow(session.getState().world, session.getState().frame);
const readModel = (session: Session) => createResultSource([session], { facts, verdicts })(Infinity)!;
const readOutcomes = (session: Session) => complete(getOutcomeReader(session).read(undefined));

describe('the window of a history that isn’t linearizable', () => {
  it('ends at the violation, and is unknown before it', () => {
    const session = playToEnd('stale-read');
    const { fromMicros, toMicros } = findWindow(session)!;
    const { verdict } = session.getState().frame.invariants.find(({ id }) => id === linearizable.id)!;
    expect(verdict).toMatchObject({ kind: 'broken', atMicros: toMicros });
    expect(fromMicros).toBeLessThan(toMicros);
    session.getState().seek(toMicros - 1);
    expect(findWindow(session)).toBeUndefined();
  });

  it('is also found once the search has become too expensive', () => {
    const session = playToEnd('stale-read');
    const state = session.getState().frame.fold<LinearizableState>(linearizable.id);
    expect(linearizable.findWindow!({ ...state, search: undefined })).toEqual(findWindow(session));
  });

  it('is marked in the ledger, on the read and the write that it missed', () => {
    for (const drawing of drawLegibly(readModel(playToEnd('stale-read')))) {
      expect(getWords(drawing)).toContainEqual(expect.stringMatching(/not linearizable: 3 and 4/i));
      const cards = drawing.lines.filter((line) => line.includes('client') && MARK.test(line));
      expect(cards).toEqual([expect.stringContaining('writes x=2'), expect.stringContaining('gets x=1')]);
    }
  });

  it('is named by its time if the ledger leaves out one of its operations', () => {
    const model = readModel(playToEnd('stale-read'));
    const runs = model.runs.map((run) => ({ ...run, facts: run.facts.filter(({ kind }) => kind !== 'write') }));
    for (const drawing of drawLegibly({ ...model, runs }))
      expect(getWords(drawing)).toContainEqual(expect.stringMatching(/not linearizable at 1\.\d+\ss/i));
  });

  it('is a band behind the lanes', () => {
    for (const drawing of drawLegibly({ ...readModel(playToEnd('stale-read')), evidence: undefined })) {
      expect(getWords(drawing)).toContainEqual(expect.stringMatching(MARK));
      expect(drawing.lines).toContainEqual(expect.stringMatching(/not linearizable from .+ to /));
    }
  });

  it('leaves the lanes with its period, as other bands do', () => {
    const session = playToEnd('cap-stale');
    const hasMark = () => drawLegibly(readModel(session)).map(({ lines }) => lines.some((line) => MARK.test(line)));
    expect(hasMark()).not.toContain(true);
    session.getState().seek(findWindow(session)!.toMicros);
    expect(hasMark()).not.toContain(false);
  });

  it('is a band behind the outcomes, also after rewinding, and screen readers get its times', () => {
    const session = playToEnd('stale-read');
    const window = findWindow(session);
    session.getState().seek(0);
    const history = readOutcomes(session);
    expect(history.violation).toEqual(window);
    for (const { size, minFontPx } of STAGES)
      expect(drawOutcomes(history, size, minFontPx).marks).toContainEqual(
        expect.objectContaining({ text: window!.label }),
      );
    const box = { x: 0, y: 0, width: 800, height: 400 };
    renderWithSession(session, <OutcomeCharts history={history} box={box} minFontPx={14} canSeek />);
    screen.getByText(/not linearizable from .+ to /i);
  });
});

it('a linearizable history has no mark', () => {
  const session = playToEnd('cap-consistent');
  expect(readModel(session).runs[0]!.violation).toBeUndefined();
  expect(readOutcomes(session).violation).toBeUndefined();
});

const violatingLedgers = catalogue.presets.filter(
  ({ world, preset, expects }) =>
    world === 'replicated-queue' &&
    verdicts[preset!]?.evidence?.form === 'ledger' &&
    expects?.some(
      (expected) => 'promise' in expected && expected.promise === linearizable.id && expected.is === 'broken',
    ),
);

it.each(violatingLedgers)(
  'the ledger at the verdict of $preset has the mark, which takes no card’s place',
  (preset) => {
    const world = catalogue.worlds.find(({ id }) => id === preset.world)!;
    const { scenario, atMicros } = playToVerdict(world, preset);
    const model = readModel(createSession({ world, scenario, viewMicros: atMicros, now: () => 0 }));
    const unmarked = drawLegibly({ ...model, runs: model.runs.map(({ violation: _, ...run }) => run) });
    const listRows = ({ lines }: ResultDrawing) =>
      lines.filter((line) => line.includes('client')).map((line) => line.replace(' (not linearizable)', ''));
    for (const [index, drawing] of drawLegibly(model).entries()) {
      expect(getWords(drawing)).toContainEqual(expect.stringMatching(MARK));
      expect(listRows(drawing)).toEqual(listRows(unmarked[index]!));
    }
  },
);
