import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { JOIN_HELP_SECTION } from '../../state/liveSession.ts';
import styles from './JoinHelp.module.css';
import page from './page.module.css';

/** The ways to bring participants to a live server. `docs/workshops.md` has the details. */
export function JoinHelp() {
  return (
    <section id={JOIN_HELP_SECTION} className={styles.help} aria-labelledby="join-help">
      <h3 id="join-help" className={page.subheading}>
        If phones can’t join
      </h3>
      <p className={page.paragraph}>
        In live mode, phones must reach your laptop. Check that they use the same Wi-Fi, and that your firewall lets
        Node accept connections, even on public networks. Many office and guest networks keep devices apart, and people
        in a video call are on other networks. If so, use one of the options below.
      </p>
      <h4>In a small room: a hotspot</h4>
      <p className={page.paragraph}>
        Turn on a phone’s hotspot and connect your laptop and everyone’s phone to it. Stop the command with Ctrl+C and
        start it again. The workshop continues with a new QR code.
      </p>
      <h4>In a video call or on any network: a tunnel</h4>
      <p className={page.paragraph}>
        A tunnel gives your laptop a public address. For example, install Tailscale, sign in, and run this in a second
        terminal. The first time, it asks you to allow Funnel, and the address can take ten minutes to work.
      </p>
      <pre translate="no">tailscale funnel 4321</pre>
      <p className={page.paragraph}>
        Restart live mode with the address that the tunnel prints. Anyone who knows that address can join, but only you
        can lead. Ctrl+C closes the tunnel.
      </p>
      <pre translate="no">{formatPackageCommand('live --url https://laptop.example.ts.net')}</pre>
      <h4>For many trainers: a shared server</h4>
      <p className={page.paragraph}>Run this on a server, behind an HTTPS proxy that forwards to port 4321.</p>
      <pre translate="no">{formatPackageCommand('live --many --url https://workshop.example/')}</pre>
      <p className={page.paragraph}>
        Each trainer opens <code translate="no">/lead</code> there and gets a workshop with its own QR code.
      </p>
    </section>
  );
}
