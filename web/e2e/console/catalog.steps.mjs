// Steps in the catalog's editors that several stories share.

// Opens the review of the working draft from any editor.
export async function reviewWorkingDraft({ page, t }) {
  await page.getByRole('link', { name: t('c.catalog.draft.reviewAndActivate') }).click()
  await page.getByRole('heading', { name: t('c.catalog.impact.title') }).waitFor()
}

// On the review page. `policy` is `move` or `refund`, for tickets that lose their train. Returns the version's number.
export async function activateReviewedDraft({ page, t, button }, policy) {
  if (policy) await page.locator(`[type=radio][value=${policy}]`).check()
  await button(t('c.catalog.activation.now')).click()
  const link = page.getByRole('link', { name: t('c.catalog.activation.showVersion') })
  return Number((await link.getAttribute('href')).split('/').at(-1))
}

export async function activateWorkingDraft(person, policy) {
  await reviewWorkingDraft(person)
  return activateReviewedDraft(person, policy)
}

// `number` counts from 1. `column` is station, arrive, depart or km.
export const stopCell = ({ t, field }, number, column) => field(t('c.catalog.stops.cell', { number, column: t(`c.catalog.stops.${column}`) }))

// Pastes into the first cell of the stop grid, through the browser's clipboard.
export async function pasteStops(person, text) {
  await person.context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await stopCell(person, 1, 'station').focus()
  await person.page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await person.page.keyboard.press('ControlOrMeta+V')
}
