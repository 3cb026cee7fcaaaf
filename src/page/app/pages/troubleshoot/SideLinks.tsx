import { MoreLink } from '../../MoreLink.tsx';
import type { DescribedLink } from '../../toolLinks.ts';
import page from '../page.module.css';
import styles from './SideLinks.module.css';

/** Links for a side column, each with a sentence about its page. */
export function SideLinks({ title, links }: { readonly title: string; readonly links: readonly DescribedLink[] }) {
  return (
    <nav className={styles.links} aria-label={title}>
      <h2 className={page.label}>{title}</h2>
      <ul>
        {links.map(({ href, title: name, about }) => (
          <li key={href}>
            <MoreLink href={href}>{name}</MoreLink>
            <p className={page.muted}>{about}</p>
          </li>
        ))}
      </ul>
    </nav>
  );
}
