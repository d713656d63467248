// Account security: a phone signs a computer in by QR code, signs it out again, and turns on two-step verification.
import { readBarcode } from '../barcode.mjs'
import { devices, visible } from '../browser.mjs'
import { verificationCode } from '../verification-code.mjs'

export const variants = ['zh-phone', 'en-phone']

const username = 'owner'
const password = 'correct horse battery'

export default async function ({ open, step, t }) {
  const phone = await open()
  const computer = await open({ options: { viewport: devices.desktop.viewport, isMobile: false, hasTouch: false } })
  const isSignedIn = ({ page }) => visible(page.getByRole('banner').getByRole('button', { name: username }))

  await step('registers on the phone', async () => {
    await phone.goto('/sign-in')
    await phone.button(t('account.newHere')).click()
    await phone.field(t('account.username')).fill(username)
    await phone.field(t('account.password')).fill(password)
    await phone.field(t('account.email')).fill(`${username}@example.org`)
    await phone.inspect('register')
    await phone.button(t('account.create')).click()
    await isSignedIn(phone)
  })

  await step('signs the computer in with the phone', async () => {
    await computer.goto('/sign-in')
    await computer.button(t('device.byDevice')).click()
    const code = computer.page.getByRole('img', { name: t('device.code') })
    await visible(code.locator('path'))
    await computer.inspect('code')
    await phone.page.goto(await readBarcode(code))
    await phone.field(t('device.numberThere')).fill(await computer.page.locator('[data-test=number]').innerText())
    await phone.inspect('question')
    await phone.button(t('device.accept')).click()
    await isSignedIn(computer)
  })

  await step('signs the computer out from the phone', async () => {
    await phone.goto('/account')
    await phone.button(t('session.endOthers')).click()
    await phone.button(t('session.endOthers')).waitFor({ state: 'detached' })
    await computer.goto('/account')
    await visible(computer.page.getByRole('banner').getByRole('link', { name: t('account.signIn') }))
  })

  await step('two-step verification is required once it is on', async () => {
    await phone.button(t('factor.turnOn')).click()
    const secret = await phone.page.locator('[data-test=secret]').innerText()
    await phone.field(t('factor.code')).fill(verificationCode(secret))
    await phone.field(t('account.password')).fill(password)
    await phone.inspect('authenticator')
    await phone.button(t('factor.turnOn'), phone.page.locator('form')).click()
    await visible(phone.page.getByRole('list', { name: t('factor.paperCodes') }))
    await phone.inspect('recovery-codes')

    await computer.goto('/sign-in')
    await computer.field(t('account.username')).fill(username)
    await computer.field(t('account.password')).fill(password)
    const submit = computer.button(t('account.signIn'), computer.page.locator('main form'))
    await submit.click()
    // The current code is used up, and the server accepts the next one.
    await computer.field(t('factor.code')).fill(verificationCode(secret, 1))
    await computer.inspect('sign-in')
    await submit.click()
    await isSignedIn(computer)
  })
}
