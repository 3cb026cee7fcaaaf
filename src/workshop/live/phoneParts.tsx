import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import type { Attacked } from '../../exercises/news.ts';
import type { TriedSituation } from '../../exercises/tries.ts';
import { CAPS } from '../../gathering/caps.ts';
import { spokenAddress } from '../../kernel/addresses.ts';
import { useSession } from '../../panels/useSession.ts';
import { applyTheme, Button, readThemeChoice, resolveTheme, useMediaQuery } from '../../ui/index.ts';
import { withLinkOf } from '../address.ts';
import { isRound } from '../game/isRound.ts';
import type { Gathered } from '../gathered.ts';
import { hasBegun } from '../onStage/isShown.ts';
import type { followLead } from './followLead.ts';
import styles from './Live.module.css';
import { OwnVote, serverOf } from './OwnVote.tsx';
import { questionOf } from './questionOf.ts';
import { useTold } from './told.ts';

type PhoneParts = Gathered & {
  /** Around the whole page: until the wall has a run, there is nothing else to see. */
  readonly Page: (props: { readonly children: ReactNode }) => ReactNode;
};

const NO_CONNECTION = 'No connection to the wall. Trying again …';

/** Needs all worlds, so it comes when the button is there: at the end, when somebody presses it, the laptop may be gone. */
const home = () => import('./takeHome.ts');

/** What a phone shows of the workshop. */
export function phoneParts(follower: ReturnType<typeof followLead>): PhoneParts {
  const { phone, attach, bet, chronicle, tell, vote, beAlone, beWithWall } = follower;
  /** How the wall calls whoever acts there. */
  function OwnName() {
    const { name } = useTold(phone);
    const [written, setWritten] = useState<string>();
    if (name === '') return null;
    return (
      <form
        className={styles.name}
        onSubmit={(event) => {
          event.preventDefault();
          if (written?.trim()) tell({ name: written.trim() });
          setWritten(undefined);
        }}
      >
        <label>
          Your name, if you like
          <input
            value={written ?? name}
            maxLength={CAPS.name}
            autoComplete="off"
            onChange={({ currentTarget }) => setWritten(currentTarget.value)}
          />
        </label>
        <Button disabled={!written?.trim()} type="submit">
          Save
        </Button>
      </form>
    );
  }

  /** What somebody did last, and how long this person waits. */
  function Breaking() {
    const { name, deed, actsAtMs } = useTold(phone);
    const [nowMs, setNowMs] = useState(Date.now);
    const waitS = Math.ceil((actsAtMs - nowMs) / 1000);
    useEffect(() => {
      const timer = setTimeout(() => setNowMs(Date.now()), actsAtMs > nowMs ? 250 : 3_600_000);
      return () => clearTimeout(timer);
    }, [actsAtMs, nowMs]);
    if (waitS > 0) return `${deed || 'Done.'} You again in ${waitS} s.`;
    return deed || `You are ${name}. Break it!`;
  }

  /** What somebody wrote is theirs until they send it. */
  function Send({ field, text }: { readonly field: string; readonly text: string }) {
    const { sentences } = useTold(phone);
    const sent = sentences[field];
    const isSent = sent === text.trim();
    if (text.trim() === '' && sent === undefined) return null;
    return (
      <Button
        size="small"
        disabled={isSent}
        onClick={() => tell({ sentences: { ...sentences, [field]: text.trim() } })}
      >
        {isSent ? 'The trainer has it' : 'Send to the trainer, without your name'}
      </Button>
    );
  }

  function onTried(exercise: string, tried: readonly TriedSituation[]): void {
    const checks = tried.flatMap((one) => one.checks);
    const kept = checks.filter(({ fault }) => !fault).length;
    const { scenario } = tried.find((one) => one.checks.some(({ fault }) => fault)) ?? tried[0]!;
    withLinkOf(scenario, {}, (link) => tell({ tried: { exercise, kept, checks: checks.length, link } }));
  }

  function onAttacked(exercise: string, { held, runs }: Attacked): void {
    const { tried } = phone.get();
    if (tried?.exercise === exercise) tell({ tried: { ...tried, held, runs } });
  }

  function TakeHome() {
    const [hasFailed, setFailed] = useState(false);
    useEffect(() => void home().catch(() => {}), []);
    const save = async () => {
      const module = await home().catch(() => undefined);
      setFailed(module === undefined);
      module?.takeHome(chronicle);
    };
    return (
      <p className={styles.takeHome}>
        The runs of today, your sentences and your rules, in one page:{' '}
        <Button size="small" onClick={save}>
          Save it
        </Button>
        <span role="status">
          {hasFailed && ' This needs a connection to the wall. Try again in a moment, or reload the page.'}
        </span>
      </p>
    );
  }

  return {
    attach,
    bet,
    TakeHome,
    Send,
    onTried,
    onAttacked,
    Page({ children }) {
      const { isUp, hasRun, isAlone } = useTold(phone);
      const prefersDark = useMediaQuery('(prefers-color-scheme: dark)');
      useLayoutEffect(() => applyTheme(resolveTheme({ stored: readThemeChoice(), prefersDark })), [prefersDark]);
      if (hasRun || isAlone) return children;
      return (
        <main className={styles.welcome}>
          <h1>{isUp ? 'You are in.' : 'Almost there.'}</h1>
          <p role="status">{isUp ? 'Look at the wall.' : NO_CONNECTION}</p>
          <OwnName />
          <Button kind="plain" onClick={beAlone}>
            On my own
          </Button>
        </main>
      );
    },
    Badge() {
      const { isAlone } = useTold(phone);
      return isAlone && <Button onClick={beWithWall}>With the wall</Button>;
    },
    Strip() {
      const { isUp, bet, isOpen, votes, name } = useTold(phone);
      const server = serverOf(votes, name);
      const opened = useSession((state) => state.opened);
      const isWaiting = useSession((state) => !hasBegun(state)) && bet !== undefined && bet.ask === questionOf(opened);
      // Nobody can play a round for somebody else.
      const isTheirs = isRound(opened);
      const words = isTheirs
        ? 'Everyone plays this themselves.'
        : server
          ? `You are ${spokenAddress(server)}.`
          : isWaiting
            ? 'The wall plays the run.'
            : 'You are in. Look at the wall.';
      return (
        <section className={styles.strip} aria-label="Live workshop">
          <p role="status">{!isUp ? NO_CONNECTION : isOpen ? <Breaking /> : words}</p>
          <Button kind={isTheirs ? 'primary' : undefined} onClick={beAlone}>
            {isTheirs ? 'Play' : 'On my own'}
          </Button>
          <OwnVote votes={votes} server={server} onVote={vote} />
        </section>
      );
    },
    address: () => `${location.origin}${location.pathname}`,
    useIsLed: () => !useTold(phone).isAlone,
    useMayAct: () => useTold(phone).isOpen,
  };
}
