export const zh = {
  code: '动态验证码',
  codeHint: '也可使用恢复码',
  heading: '两步验证',
  off: '目前仅凭密码即可登录。',
  on: '登录时还需输入动态验证码。',
  paper: '请立即保存以下恢复码，它们只显示一次。验证器丢失时，每个恢复码可用于登录一次。',
  paperCodes: '恢复码',
  picture: '供验证器应用扫描的二维码',
  scan: '请用验证器应用扫描，然后输入它显示的验证码。',
  turnOff: '关闭',
  turnOn: '开启',
  type: '或手动输入：',
}

export const en: typeof zh = {
  code: 'Verification code',
  codeHint: 'From your authenticator app, or a recovery code',
  heading: 'Two-step verification',
  off: 'Off. You sign in with just your password.',
  on: 'On. You sign in with your password and a verification code.',
  paper: 'Save these recovery codes now: they won’t be shown again. Each one signs you in once if you lose your authenticator app.',
  paperCodes: 'Recovery codes',
  picture: 'QR code for your authenticator app',
  scan: 'Scan this with an authenticator app, then enter the code it shows.',
  turnOff: 'Turn off',
  turnOn: 'Turn on',
  type: 'Or enter this key:',
}
