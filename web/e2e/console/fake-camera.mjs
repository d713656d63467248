// Chromium's fake camera. It plays a file, which it reads each time that a page opens the camera.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const folder = mkdtempSync(join(tmpdir(), 'chepiao-camera-'))
const film = join(folder, 'camera.mjpeg')
process.on('exit', () => rmSync(folder, { recursive: true }))

export const cameraFlags = ['--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream', `--use-file-for-fake-video-capture=${film}`]

// Makes the camera see an SVG barcode as in a hand: tilted, a little blurred, on a grey ground. It is drawn on `page`.
export async function holdToCamera(page, svg) {
  const code = `<img src="data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}" style="width:440px;padding:40px;background:#eee;rotate:7deg;filter:blur(.6px)">`
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.setContent(`<meta name="viewport" content="width=1280"><body style="margin:0;height:720px;display:grid;place-items:center;background:#777">${code}</body>`)
  await page.screenshot({ path: film, type: 'jpeg', quality: 80 })
}
