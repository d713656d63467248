// Moving through the console by its sidebar, which is behind a button on a phone.
export async function sidebar({ page, t, button }) {
  const menu = button(t('c.ui.menu'))
  if (await menu.isVisible()) await menu.click()
  return page.getByRole('navigation', { name: t('c.ui.navigation') })
}

async function wholeSidebar(person) {
  const navigation = await sidebar(person)
  await navigation.getByRole('link').first().waitFor()
  const more = navigation.getByRole('button', { expanded: false })
  if (await more.count()) await more.click()
  return navigation
}

export async function sidebarPaths(person) {
  const links = (await wholeSidebar(person)).getByRole('link')
  const paths = await links.evaluateAll((all) => all.map(({ pathname }) => pathname))
  await person.page.keyboard.press('Escape')
  return paths
}

export async function followSidebar(person, path) {
  await (await wholeSidebar(person)).locator(`a[href="${path}"]`).click()
  await person.page.waitForURL(({ pathname }) => pathname.startsWith(path))
  await person.page.getByRole('dialog').waitFor({ state: 'hidden' })
}
