// Steps that find and reach people. Each takes a person of the harness.

// From the order list.
export async function openOrderOf({ page, t }, surname, reference) {
  await page.getByRole('searchbox').fill(surname)
  await page.keyboard.press('Enter')
  await page.getByRole('region', { name: t('c.orders.search.results') }).getByRole('link', { name: reference }).click()
  await page.getByRole('heading', { level: 1, name: reference }).waitFor()
}

// On an order's page; `what` is name or email.
export async function correct({ page, button, field, inspect, t }, what, value) {
  await button(t(`c.orders.correct.${what}.action`)).first().click()
  await field(t(`c.orders.correct.${what}.label`)).fill(value)
  await inspect(`correct-${what}`)
  await button(t('c.ui.save')).click()
  await page.locator('main ol').getByText(t(`c.orders.timeline.kinds.${what}_corrected`)).waitFor()
}

// On a departure's page. Returns the text of the preview.
export async function writeToPassengers({ page, button, field, inspect, t }, text) {
  const dialog = page.getByRole('dialog')
  await button(t('c.departures.more'), page.getByRole('main')).click()
  await page.getByRole('menuitem', { name: t('c.departures.message.title') }).click()
  await field(t('c.departures.message.text')).fill(text)
  await button(t('c.departures.message.preview')).click()
  await dialog.locator('details').first().waitFor()
  await inspect('message')
  const preview = await dialog.innerText()
  await dialog.locator('[type=submit]').click()
  await dialog.waitFor({ state: 'detached' })
  return preview
}
