export const zh = {
  code: '动态验证码',
  codeHint: '也可使用恢复码',
  heading: '两步验证',
  off: '目前仅凭密码即可登录。',
  on: '登录时还需输入动态验证码。',
  paper: '请抄下以下恢复码。丢失验证器时，每个可用一次。仅显示这一次。',
  paperCodes: '恢复码',
  picture: '供验证器应用扫描的二维码',
  scan: '请用验证器应用扫描，然后输入它显示的验证码。',
  turnOff: '关闭',
  turnOn: '开启',
  type: '或手动输入：',
}

export const en: typeof zh = {
  code: 'Code of your authenticator',
  codeHint: 'Or one of your recovery codes',
  heading: 'Two-step sign-in',
  off: 'A password alone opens this account.',
  on: 'Signing in asks for a code, too.',
  paper: 'Write these down. Each lets you in once without the authenticator. They are shown only now.',
  paperCodes: 'Recovery codes',
  picture: 'Code to scan with an authenticator',
  scan: 'Scan this with an authenticator app, then enter the code it shows.',
  turnOff: 'Turn off',
  turnOn: 'Turn on',
  type: 'Or type:',
}
