// Steps in the form for the passengers' languages, which the go-live page has too.

/**
 * @param {{ page: import('playwright').Page, t: (key: string) => string }} person
 * @param {string[]} names such as "Deutsch"; the first becomes the default
 */
export async function chooseLanguages({ page, t }, names) {
  const offered = page.getByRole('group', { name: t('c.wording.offered') })
  await offered.waitFor()
  for (const label of await offered.locator('label').all()) await label.locator('input').setChecked(names.includes((await label.innerText()).trim()))
  await page.getByLabel(t('c.wording.default')).selectOption({ label: names[0] })
  await page.getByRole('button', { name: t('c.wording.saveLanguages') }).click()
  await page.getByText(t('c.wording.languagesSaved')).waitFor()
}
