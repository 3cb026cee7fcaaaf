import type { ParticipantReply, SessionUpdate } from '../../live-protocol/messages.ts';

/** The server sends a beat every five seconds, so a line that is silent for longer is dead. */
const SILENT_MS = 12_000;
/** Where nothing arrives in this time, something on the way holds answers back until they end. */
const FIRST_BEAT_MS = 3_000;
/** Then each answer has one line, and ends after at most 25 seconds. */
const ONE_LINE_MS = 30_000;
const LONGEST_WAIT_MS = 8_000;

const GONE = 410;

/** The line to the live server. */
export type Line = {
  readonly post: (verb: 'say' | 'act' | 'steer' | 'lead', message: object) => Promise<Reply>;
};

/** The status, 0 where nobody answered, and what the server says of this phone where it does. */
export type Reply = { readonly status: number; readonly answered?: ParticipantReply };

/**
 * Listens as long as the page lives and can be seen: one long answer with a line for each piece of news, and then the next answer. (An
 * `EventSource` can't send a key, and a `WebSocket` is refused by older browsers under our content policy.)
 */
export function openLine(
  { name, key }: { readonly name: string; readonly key: string },
  onNews: (news: SessionUpdate) => void,
  onLine: (isUp: boolean) => void,
): Line {
  const headers = { 'x-lockstep': key };
  let heard = '';
  let isHeldBack = false;
  let failures = 0;
  let answer = new AbortController();
  let wake = () => {};

  async function listen(): Promise<void> {
    answer = new AbortController();
    const { signal, abort } = { signal: answer.signal, abort: answer.abort.bind(answer) };
    let timer = setTimeout(
      () => {
        isHeldBack = true;
        abort();
      },
      isHeldBack ? ONE_LINE_MS : FIRST_BEAT_MS,
    );
    try {
      const query = `heard=${heard}${isHeldBack ? '&one' : ''}`;
      const response = await fetch(`./live/${name}/news?${query}`, { headers, cache: 'no-store', signal });
      // The trainer has begun anew: the page of that workshop knows its name.
      if (response.status === GONE) location.reload();
      if (response.status !== 200 || response.body === null) throw new Error(`The server answers ${response.status}.`);
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
      let rest = '';
      for (;;) {
        const { done, value } = await reader.read();
        // An answer without news ends empty where something holds answers back.
        if (done) break;
        clearTimeout(timer);
        timer = setTimeout(abort, isHeldBack ? ONE_LINE_MS : SILENT_MS);
        failures = 0;
        onLine(true);
        const lines = (rest + value).split('\n');
        rest = lines.pop()!;
        for (const line of lines) {
          if (line === '') continue;
          const news = JSON.parse(line) as SessionUpdate;
          heard = news.heard;
          onNews(news);
        }
      }
      failures = 0;
      onLine(true);
    } finally {
      clearTimeout(timer);
    }
  }

  const sleep = (ms?: number) =>
    new Promise<void>((resolve) => {
      wake = resolve;
      if (ms !== undefined) setTimeout(resolve, ms);
    });

  async function keepListening(): Promise<never> {
    for (;;) {
      // A browser opens six lines to a server: those of hidden pages would block the seventh.
      if (document.hidden) await sleep();
      try {
        await listen();
      } catch {
        failures += 1;
        if (failures > 1) onLine(false);
        await sleep(Math.min(LONGEST_WAIT_MS, 250 * 2 ** failures) * (0.5 + Math.random()));
      }
    }
  }

  // The line of a phone that was locked looks alive, and is not.
  document.addEventListener('visibilitychange', () => {
    failures = 0;
    answer.abort();
    if (!document.hidden) wake();
  });
  keepListening();

  return {
    async post(verb, message) {
      const options = { method: 'POST', headers, body: JSON.stringify(message), cache: 'no-store' } as const;
      try {
        const response = await fetch(`./live/${name}/${verb}`, options);
        const { status } = response;
        const isMessage = response.headers.get('Content-Type') === 'application/json';
        return isMessage ? { status, answered: (await response.json()) as ParticipantReply } : { status };
      } catch {
        return { status: 0 };
      }
    },
  };
}
