// The bridge that WeChat adds to the pages in its built-in browser.
import type { Schemas } from '@/api/types'

interface Bridge {
  invoke: (name: string, parameters: Record<string, string>, done: (result: { err_msg?: string }) => void) => void
}

const readyWaitMs = 5000
const present = (): Bridge | undefined => (window as { WeixinJSBridge?: Bridge }).WeixinJSBridge

// WeChat may add it after the page has started.
async function findBridge(): Promise<Bridge | undefined> {
  if (present()) return present()
  await new Promise((resolve) => {
    document.addEventListener('WeixinJSBridgeReady', resolve, { once: true })
    setTimeout(resolve, readyWaitMs)
  })
  return present()
}

// Resolves once the sheet opens. Success is not reported, because only the server knows whether the buyer has paid.
export async function showSheet(sheet: Schemas['WeChatSheet'], onFailure: () => void): Promise<void> {
  const bridge = await findBridge()
  if (!bridge) return onFailure()
  const parameters = { appId: sheet.app_id, timeStamp: sheet.time_stamp, nonceStr: sheet.nonce_str, package: sheet.package, signType: sheet.sign_type, paySign: sheet.pay_sign }
  bridge.invoke('getBrandWCPayRequest', parameters, ({ err_msg = '' }) => /:(ok|cancel)$/.test(err_msg) || onFailure())
}
