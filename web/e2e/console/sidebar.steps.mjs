// Moving through the console by its sidebar, which is behind a button on a phone.
async function sidebar({ page, t, button }) {
  const menu = button(t('c.ui.menu'))
  if (await menu.isVisible()) await menu.click()
  return page.getByRole('navigation', { name: t('c.ui.navigation') })
}

export async function sidebarPaths(person) {
  const links = (await sidebar(person)).getByRole('link')
  await links.first().waitFor()
  const paths = await links.evaluateAll((all) => all.map(({ pathname }) => pathname))
  await person.page.keyboard.press('Escape')
  return paths
}

export async function followSidebar(person, path) {
  await (await sidebar(person)).locator(`a[href="${path}"]`).click()
  await person.page.waitForURL(({ pathname }) => pathname.startsWith(path))
  await person.page.getByRole('dialog').waitFor({ state: 'hidden' })
}
