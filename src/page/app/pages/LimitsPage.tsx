import { to } from '../../state/route.ts';
import { cx } from '../../ui/index.ts';
import { markIdentifiers } from '../../ui/inlineCode.tsx';
import { limits } from './limits.prepared.ts';
import page from './page.module.css';
import { useScrollToSection } from './useScrollToSection.ts';

/** Lists how real services differ. `limits.prepared.ts` collects the texts. */
export default function LimitsPage({ query }: { readonly query: URLSearchParams }) {
  useScrollToSection(query);
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>What this does not model</h1>
        <p className={page.lead}>
          Everything you see is simulated in your browser: the machines, the network between them, and their failures.
          That is why every run can be repeated exactly. But a simulation leaves things out. These are the ones that
          matter most in a real service. “Measured” means that we ran the real program beside the simulation.
        </p>
      </header>
      {limits.map(({ id, title, rows }) => (
        <section key={id} aria-labelledby={id}>
          <h2 id={id} className={page.heading}>
            {title}
          </h2>
          <table className={cx(page.table, page.halves)}>
            <thead>
              <tr>
                <th scope="col">In Lockstep</th>
                <th scope="col">What is different in a real service</th>
              </tr>
            </thead>
            <tbody>
              {rows.map((limit) => (
                <tr key={limit.what}>
                  <td>{limit.what}</td>
                  <td data-head="In a real service">
                    {markIdentifiers(limit.real)}
                    {limit.measured && (
                      <p>
                        <strong>Measured:</strong> {markIdentifiers(limit.measured)}
                      </p>
                    )}
                    {limit.sources?.map(({ label, url }) => (
                      <a key={url} className={page.runLink} href={url} rel="noreferrer">
                        {markIdentifiers(label)}
                      </a>
                    ))}
                    {limit.seeAlso?.map(({ preset, label }) => (
                      <a key={preset} className={page.runLink} href={to.play(preset)}>{`See it run: ${label}`}</a>
                    ))}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </section>
      ))}
    </article>
  );
}
