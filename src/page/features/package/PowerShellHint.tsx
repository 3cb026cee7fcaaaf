/** PowerShell prefers `npx.ps1` to `npx.cmd`, and the execution policy of Windows may block all scripts. */
export function PowerShellHint() {
  return (
    <>
      If PowerShell blocks <code translate="no">npx</code>, type <code translate="no">npx.cmd</code> instead.
    </>
  );
}
