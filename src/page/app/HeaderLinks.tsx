import { type Route, to } from '../state/route.ts';
import styles from './Shell.module.css';
import { SECTIONS } from './siteMap.ts';

/** The wordmark and the site's sections. */
export function HeaderLinks({ current }: { readonly current: Route['page'] }) {
  return (
    <>
      <a className={styles.wordmark} href={to.front} aria-label="Lockstep, Home">
        <Logo />
        Lockstep
      </a>
      <nav className={styles.nav} aria-label="Pages">
        {SECTIONS.map(({ label, href, pages }) => (
          <a
            key={href}
            href={href}
            data-resumes={href === to.playground ? 'playground' : undefined}
            className={styles.navLink}
            aria-current={pages.includes(current) || undefined}
          >
            {label}
          </a>
        ))}
      </nav>
    </>
  );
}

/** The Lockstep logo: three steps, the last one unfilled. */
export function Logo({ size = 24 }: { readonly size?: number }) {
  return (
    <svg
      viewBox="0 0 24 24"
      aria-hidden="true"
      focusable="false"
      style={{ width: `${size / 16}rem`, height: `${size / 16}rem`, flex: 'none' }}
    >
      <g fill="none" stroke="currentColor" strokeWidth="2" strokeLinejoin="round">
        <rect x="2" y="14" width="6" height="6" rx="1.5" fill="currentColor" />
        <rect x="9" y="9" width="6" height="6" rx="1.5" fill="currentColor" />
        <rect x="16" y="4" width="6" height="6" rx="1.5" />
      </g>
    </svg>
  );
}
