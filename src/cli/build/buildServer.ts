import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { basename } from 'node:path';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { FILE_PATH, PLAN_PATH, RUN_PATH, type ServedFile, WORKSHOP_PATH } from '#runs/grader/programs/servedFile.ts';
import { readRequestBody, sendError, sendJson } from '../live/http.ts';
import { createLocalServer, createLongPoll } from '../live/localServer.ts';
import { parsePlanRequest, parseRunRequest } from './buildRequests.ts';
import type { FileGrader } from './fileGrader.ts';
import { countGradedRuns, toResults, toWarnings } from './grade.ts';
import type { ProgramFile } from './language.ts';
import { toFailures, toRecordingLinks } from './workshopSummary.ts';

const MAX_REQUEST_LENGTH = 100_000;
/** Without a pause, each of the page's many files would wait for a run. */
const PAGE_LOAD_PAUSE_MS = 150;

type Options = Pick<ServedFile, 'language' | 'guide' | 'workshopOrigin'> & {
  readonly pageFolder: string;
  readonly site: string;
  /** The page has recorded a plan's run, and that run has failed. */
  readonly onBug?: () => void;
  readonly onWorkshopConnection?: (isConnected: boolean) => void;
};

/** `answer` resolves with undefined if the request is about an outdated version. */
function createPostHandler<Body>(
  parse: (text: string) => Checked<Body>,
  answer: (body: Body) => Promise<object | undefined>,
) {
  return async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const text = await readRequestBody(request, MAX_REQUEST_LENGTH);
    if (text === undefined) return sendError(response, 413, `Expected at most ${MAX_REQUEST_LENGTH} characters.`);
    const body = parse(text);
    if (!body.ok) return sendError(response, 400, body.problem.sentence);
    const result = await answer(body.value);
    if (result === undefined) return sendError(response, 409, 'The file has changed.');
    sendJson(response, 200, result);
  };
}

/** Serves the page, the file's state, and runs of that file. `servedFile.ts` has the protocol. */
export function createBuildServer({ program, path }: ProgramFile, grader: FileGrader, options: Options): Server {
  const { pageFolder, site, language, guide, workshopOrigin } = options;
  const poll = createLongPoll();
  grader.subscribe(poll.notify);

  function getFile(): ServedFile {
    const { grade, ...state } = grader.getState();
    const progress = {
      revision: poll.getVersion(),
      results: toResults(grade),
      warnings: toWarnings(grade),
      gradedRuns: countGradedRuns(grade),
    };
    const file = { program: program.id, name: basename(path), language, guide, workshopOrigin, ...state, ...progress };
    if (workshopOrigin === undefined) return file;
    const links = language === 'csharp' && state.status === 'done' ? toRecordingLinks(program, grade) : undefined;
    return { ...file, failures: toFailures(program, grade), links };
  }

  async function noteConnection(_: IncomingMessage, response: ServerResponse, query: URLSearchParams): Promise<void> {
    if (workshopOrigin !== undefined) options.onWorkshopConnection?.(query.get('connected') === 'true');
    response.writeHead(204).end();
  }

  async function sendFile(_: IncomingMessage, response: ServerResponse, query: URLSearchParams): Promise<void> {
    const isNew = () => query.get('had') !== String(poll.getVersion());
    if (!isNew()) await poll.wait(response);
    if (isNew()) sendJson(response, 200, getFile());
    else response.writeHead(204).end();
  }

  const sendRun = createPostHandler(
    (text) => parseRunRequest(program, text),
    async ({ version, level, scenario }) => {
      const recording = await grader.record(version, level, scenario);
      if (level.plan && recording && 'run' in recording && recording.run.harms.some(Boolean)) options.onBug?.();
      return recording;
    },
  );
  const sendOutcome = createPostHandler(
    (text) => parsePlanRequest(program, text),
    ({ version, plan }) => grader.tryPlan(version, plan),
  );

  const server = createLocalServer({
    pageFolder,
    site,
    name: `build-${program.id}`,
    routes: [
      { method: 'GET', path: FILE_PATH, handle: sendFile },
      { method: 'POST', path: RUN_PATH, handle: sendRun },
      { method: 'POST', path: PLAN_PATH, handle: sendOutcome },
      { method: 'POST', path: WORKSHOP_PATH, handle: noteConnection },
    ],
  });
  return server.on('request', ({ url }) => {
    if (url?.startsWith('/assets/')) grader.pauseGrading(PAGE_LOAD_PAUSE_MS);
  });
}
