import { Fold } from '../../../features/recipes/Fold.tsx';
import { to } from '../../../state/route.ts';
import { saveFile } from '../../../state/saveFile.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { Button, DownloadIcon } from '../../../ui/index.ts';
import page from '../page.module.css';
import styles from './EtcdLabPage.module.css';
import script from './etcd-lab.sh?raw';
import { LAB_OUTPUT } from './labOutput.ts';

const FILE_NAME = 'etcd-lab.sh';

/** The lab that follows Workshop 4. `tests/real/lab.test.ts` runs the same script. */
export default function EtcdLabPage() {
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Do it to a real etcd</h1>
        <p className={page.lead}>
          One script starts three etcd servers on your computer. It kills the leader, loses the quorum, and compares
          both kinds of read.
        </p>
      </header>
      <section>
        <h2 className={page.heading}>Install etcd</h2>
        <p className={page.paragraph}>
          You need bash, and <code translate="no">etcd</code> and <code translate="no">etcdctl</code> 3.4 or newer (3.5
          on Arm). Run <code translate="no">brew install etcd</code> or{' '}
          <code translate="no">micromamba install -c conda-forge etcd</code>, or{' '}
          <a href="https://etcd.io/docs/v3.5/install/" rel="noreferrer">
            download the binaries
          </a>
          .
        </p>
        <p className={page.muted}>
          We ran the lab with etcd 3.4.16 on Linux. Newer versions, macOS and WSL are untested.
        </p>
      </section>
      <section>
        <h2 className={page.heading}>Bet, then run it</h2>
        <p className={page.paragraph}>
          The last six lines are the experiment. What will each step print? To find out, save the script and run{' '}
          <code translate="no">bash {FILE_NAME}</code>. It takes about half a minute, cleans up after itself, and leaves
          any other etcd alone.
        </p>
        <div className={page.row}>
          <Button size="small" icon={<DownloadIcon />} onClick={() => saveFile(FILE_NAME, script, 'application/x-sh')}>
            Download {FILE_NAME}
          </Button>
          <CopyButton size="small" text={script}>
            Copy the script
          </CopyButton>
        </div>
        <Listing text={script} />
        <Fold summary="Show what happens, and why">
          <Listing text={LAB_OUTPUT} />
          <Explanation />
        </Fold>
      </section>
    </article>
  );
}

function Listing({ text }: { readonly text: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it
    <pre className={styles.listing} tabIndex={0} translate="no">
      {text}
    </pre>
  );
}

function Explanation() {
  return (
    <>
      <p className={page.paragraph}>
        Two of three servers are a quorum, so step 2 succeeds. One server alone can’t commit a write, or confirm that
        its data is the latest. It answers only the serializable read, which may be stale. Both errors are timeouts, and
        their wording varies.
      </p>
      <p className={page.paragraph}>
        <strong>The write that timed out is there after all.</strong> In step 3, the leader hadn’t yet noticed that it
        was alone, and added x=3 to its log. When the follower returned, only the server with the longer log could win
        the election. It copied the entry, and committed it.
      </p>
      <p className={page.paragraph}>
        Now put <code translate="no">sleep 10;</code> before the write in step 3. The leader steps down first, so the
        write still times out, but x stays 2.
      </p>
      <p className={page.paragraph}>
        A timeout doesn’t tell you whether a write happened, as{' '}
        <a href="https://etcd.io/docs/v3.5/learning/api_guarantees/" rel="noreferrer">
          etcd’s API guarantees
        </a>{' '}
        warn. So make your retries <a href={to.concept('idempotency')}>idempotent</a>.
      </p>
    </>
  );
}
