import { beginWork, trackWork } from '#common/utils/pendingWork.ts';
import { BUILD_HEADER, UNKNOWN_SESSION_HEADER } from '#runs/live-protocol/headers.ts';
import type { ParticipantReply, SessionUpdate } from '#runs/live-protocol/messages.ts';
import { RELOAD_TIMEOUT_MS, reloadPage } from '../../ui/reloadPage.ts';
import { sleep } from '../../ui/sleep.ts';
import { createBuildCheck } from './buildCheck.ts';
import { sendHedged } from './hedgedRequest.ts';

/** The server sends a heartbeat, or ends a long poll, within eight seconds. A connection that stays silent is dead. */
const IDLE_TIMEOUT_MS = 12_000;
/** If a new stream is silent for this long, a proxy may be buffering it, so fall back to long polling. */
const FIRST_HEARTBEAT_TIMEOUT_MS = 3_000;
/** The network may only have stalled, so test streaming after each reconnection, and then this often. */
const STREAM_TEST_INTERVAL_MS = 30_000;
/** The network counts as down once an attempt to reconnect has had no answer for this long. */
const STALL_TIMEOUT_MS = 3_000;
/** Short, so that a page is back within three seconds of the network. */
const MAX_BACKOFF_MS = 1_500;
const FULL_SESSION_BACKOFF_MS = 8_000;

/** A request over a connection that died silently would otherwise block all later ones. */
const POST_TIMEOUT_MS = 15_000;
const RETRY_DELAY_MS = 1_000;

const HTTP_FORBIDDEN = 403;
const HTTP_GONE = 410;
const HTTP_SERVER_ERROR = 500;
const HTTP_SESSION_FULL = 507;
const REJECTED_STATUSES = [400, 413];

type Verb = 'say' | 'act' | 'steer' | 'lead' | 'restore' | 'fresh';

/** A `reconnect` is answered immediately, even without an update, so it also gets through a proxy that buffers. */
const TRANSPORT_QUERIES = { stream: '', longPoll: '&one', reconnect: '&one&now' } as const;
type Transport = keyof typeof TRANSPORT_QUERIES;

/** The connection to the live server. */
export type LiveConnection = {
  readonly post: (verb: Verb, message: object) => Promise<PostResult>;
};

/** The HTTP status (0 on a network error), and the server's reply to the participant, if any. */
export type PostResult = {
  readonly status: number;
  readonly reply?: ParticipantReply;
  readonly location?: string | undefined;
};

type ConnectionOptions = {
  readonly name: string;
  readonly key: string;
  /** The id of a presenter's page. */
  readonly tab?: string;
  /** Whether to listen even while the page is hidden. */
  readonly isNeededWhileHidden?: () => boolean;
  /** Called with each response: whether the session has no place for this participant. */
  readonly onFullChange?: (isFull: boolean) => void;
  /** Called before the page reloads to get the server's build. */
  readonly onBeforeReload?: () => void;
};

/** Changes when the server restarts, or has dropped the session. */
export const getServerId = ({ heard }: SessionUpdate): string => heard.split('.')[0] ?? '';

/** Whether the network or a proxy failed. The server may still have received the request. */
export const isUnanswered = ({ status }: PostResult): boolean => status === 0 || status >= HTTP_SERVER_ERROR;

/** Repeats a request until the server has accepted it or rejected its content. */
export async function postUntilAnswered(post: () => Promise<PostResult>): Promise<PostResult> {
  for (;;) {
    const result = await post();
    if ((result.status >= 200 && result.status < 300) || REJECTED_STATUSES.includes(result.status)) return result;
    await sleep(RETRY_DELAY_MS);
  }
}

/** Whether the server says that this is not the presenter's secret. Restoring an empty record changes nothing. */
export async function isSecretRefused(name: string, secret: string): Promise<boolean> {
  return (await postToServer(name, secret, 'restore', {})).status === HTTP_FORBIDDEN;
}

async function postToServer(
  name: string,
  key: string,
  verb: Verb,
  message: object,
  controller = new AbortController(),
): Promise<PostResult> {
  const timer = setTimeout(() => controller.abort(), POST_TIMEOUT_MS);
  try {
    const response = await fetch(`./live/${name}/${verb}`, {
      method: 'POST',
      headers: { 'x-lockstep': key },
      body: JSON.stringify(message),
      cache: 'no-store',
      signal: controller.signal,
    });
    const { status } = response;
    const isJson = response.headers.get('Content-Type') === 'application/json';
    return isJson
      ? { status, reply: (await response.json()) as ParticipantReply }
      : { status, location: response.headers.get('Location') ?? undefined };
  } catch {
    return { status: 0 };
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Receives updates as a stream of newline-delimited JSON while the page is visible, and reconnects with backoff. Uses
 * `fetch` because `EventSource` can't send the key header, and older browsers block a `WebSocket` under our Content
 * Security Policy.
 */
export function openLiveConnection(
  { name, key, tab, isNeededWhileHidden, onFullChange, onBeforeReload }: ConnectionOptions,
  onUpdate: (update: SessionUpdate) => void,
  /** `isSessionUnknown`: the server answers, but the name is mistyped or its presenter has yet to connect. */
  onConnectionChange: (isConnected: boolean, isSessionUnknown?: boolean) => void,
): LiveConnection {
  const headers = { 'x-lockstep': key };
  let cursor = '';
  let isLongPolling = false;
  let nextStreamTestAtMs = 0;
  let needsReconnect = false;
  let failures = 0;
  /** Requests hang instead of failing. */
  let isStalled = false;
  let isFull = false;
  let isSessionUnknown = false;
  let controller = new AbortController();
  /** The current request was aborted on purpose. */
  let isInterrupted = false;
  let wake = () => {};
  const pendingPosts = new Set<AbortController>();

  const endJoining = beginWork('live');
  const shouldReload = createBuildCheck();

  /** Takes no more updates: this build may misread them, and following them to another URL would cancel the reload. */
  function reload(): Promise<void> {
    controller.abort();
    onBeforeReload?.();
    reloadPage();
    return sleep(RELOAD_TIMEOUT_MS);
  }

  function interrupt(): void {
    isInterrupted = true;
    controller.abort();
  }

  async function post(verb: Verb, message: object): Promise<PostResult> {
    // Requests that hang would use up the connections that reconnecting needs.
    if (isStalled) return { status: 0 };
    const request = new AbortController();
    pendingPosts.add(request);
    const result = await postToServer(name, key, verb, message, request);
    pendingPosts.delete(request);
    return result;
  }

  function abortPosts(): void {
    for (const request of pendingPosts) request.abort();
  }

  function fetchUpdates(transport: Transport, signal: AbortSignal): Promise<Response> {
    const query = `heard=${cursor}${tab ? `&tab=${tab}` : ''}${TRANSPORT_QUERIES[transport]}`;
    return fetch(`./live/${name}/news?${query}`, { headers, cache: 'no-store', signal });
  }

  /** Runs beside the long poll, so that no update is delayed if streaming still doesn't work. */
  async function testStreaming(): Promise<void> {
    nextStreamTestAtMs = performance.now() + STREAM_TEST_INTERVAL_MS;
    const test = new AbortController();
    const timer = setTimeout(() => test.abort(), FIRST_HEARTBEAT_TIMEOUT_MS);
    const firstChunk = await fetchUpdates('stream', test.signal)
      .then((response) => (response.ok ? response.body?.getReader().read() : undefined))
      .catch(() => undefined);
    clearTimeout(timer);
    test.abort();
    if (firstChunk?.value === undefined) return;
    isLongPolling = false;
    interrupt();
  }

  function onIdle(): void {
    controller.abort();
    abortPosts();
  }

  function onSilentStream(): void {
    isLongPolling = true;
    controller.abort();
  }

  function onStall(): void {
    isStalled = true;
    abortPosts();
    endJoining();
    onConnectionChange(false);
  }

  function startFirstByteTimer(transport: Transport) {
    if (transport === 'stream') return setTimeout(onSilentStream, FIRST_HEARTBEAT_TIMEOUT_MS);
    return transport === 'longPoll' ? setTimeout(onIdle, IDLE_TIMEOUT_MS) : setTimeout(onStall, STALL_TIMEOUT_MS);
  }

  async function listen(transport: Transport): Promise<void> {
    isSessionUnknown = false;
    isInterrupted = false;
    controller = new AbortController();
    let timer = startFirstByteTimer(transport);
    const restartIdleTimer = () => {
      clearTimeout(timer);
      timer = setTimeout(onIdle, IDLE_TIMEOUT_MS);
    };
    try {
      const send = (signal: AbortSignal) => fetchUpdates(transport, signal);
      const response = await (transport === 'reconnect'
        ? sendHedged(send, controller.signal)
        : send(controller.signal));
      isStalled = false;
      // A proxy may pass on a stream's headers, and still buffer its body.
      if (transport !== 'stream') restartIdleTimer();
      isFull = response.status === HTTP_SESSION_FULL;
      onFullChange?.(isFull);
      const serverBuildId = response.headers.get(BUILD_HEADER);
      // A new session has started. Reloading fetches the page with the new session's name.
      if (response.status === HTTP_GONE) reloadPage();
      else if (shouldReload(serverBuildId)) return reload();
      isSessionUnknown = response.headers.has(UNKNOWN_SESSION_HEADER);
      if (response.status !== 200 || response.body === null) throw new Error(`The server answers ${response.status}.`);
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      let buffer = '';
      for (;;) {
        const { done, value } = await reader.read();
        // A long poll without updates ends with an empty body.
        if (done) break;
        // The user may have finished typing by now.
        if (shouldReload(serverBuildId)) return reload();
        restartIdleTimer();
        failures = 0;
        onConnectionChange(true);
        const lines = (buffer + value).split('\n');
        buffer = lines.pop()!;
        for (const line of lines) {
          if (line === '') continue;
          const update = JSON.parse(line) as SessionUpdate;
          cursor = update.heard;
          onUpdate(update);
          endJoining();
        }
      }
      failures = 0;
      onConnectionChange(true);
    } finally {
      isStalled = false;
      endJoining();
      clearTimeout(timer);
    }
  }

  const sleep = (ms?: number) =>
    new Promise<void>((resolve) => {
      wake = resolve;
      if (ms !== undefined) setTimeout(resolve, ms);
    });

  async function listenForever(): Promise<never> {
    for (;;) {
      // Browsers allow six connections per host, so hidden tabs must not hold one.
      if (document.hidden && !isNeededWhileHidden?.()) await sleep();
      const transport = needsReconnect ? 'reconnect' : isLongPolling ? 'longPoll' : 'stream';
      if (transport === 'reconnect') nextStreamTestAtMs = 0;
      if (transport === 'longPoll' && performance.now() >= nextStreamTestAtMs) testStreaming();
      try {
        await listen(transport);
        needsReconnect = false;
      } catch {
        if (isInterrupted) continue;
        needsReconnect = true;
        failures += 1;
        if (failures > 1) onConnectionChange(false, isSessionUnknown);
        const backoffMs = Math.min(isFull ? FULL_SESSION_BACKOFF_MS : MAX_BACKOFF_MS, 250 * 2 ** failures);
        await sleep(backoffMs * (0.5 + Math.random() / 2));
      }
    }
  }

  // After a phone is unlocked, its connection looks open but is dead.
  document.addEventListener('visibilitychange', () => {
    if (document.hidden && isNeededWhileHidden?.()) return;
    failures = 0;
    needsReconnect = true;
    interrupt();
    if (!document.hidden) wake();
  });
  listenForever();

  return { post: (verb, message) => trackWork('live', post(verb, message)) };
}
