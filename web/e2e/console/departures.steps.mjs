// What other stories do with departures.
import { visible } from '../browser.mjs'

// Opens the page of a train on a service day, from the board.
export async function openDeparture({ page, t, goto, field }, { train, date }) {
  await goto(`/departures?date=${date}`)
  await field(t('c.departures.board.train')).fill(train)
  await page.waitForURL(/train=/)
  await page.getByRole('link', { name: train, exact: true }).click()
  await visible(page.getByRole('heading', { level: 1, name: `${train} ·` }))
}

// Announces a delay from the train's first stop, and leaves its page open.
export async function delayTrain(person, { train, date, minutes }) {
  const { page, t, button, field } = person
  await openDeparture(person, { train, date })
  await button(t('c.departures.announce.delay')).click()
  const dialog = page.getByRole('dialog')
  await field(t('c.departures.announce.minutes'), dialog).fill(String(minutes))
  await button(t('c.departures.announce.publish'), dialog).click()
  await dialog.waitFor({ state: 'detached' })
  await visible(page.getByRole('main').getByText(new RegExp(`^\\s*${t('journey.late', { delay: '\\d.*' })}\\s*$`)))
}

// Cancels a departure with the dialog's defaults.
export async function cancelDeparture({ page, t, goto, button }, id) {
  await goto(`/departures/${id}`)
  await button(t('c.departures.more')).click()
  await page.getByRole('menuitem', { name: t('c.departures.change.cancel.title') }).click()
  await button(t('c.departures.change.cancel.confirm'), page.getByRole('dialog')).click()
  await visible(page.getByRole('main').getByText(t('c.departures.board.states.cancelled'), { exact: true }))
}
