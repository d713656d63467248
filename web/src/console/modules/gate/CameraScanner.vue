<script setup lang="ts">
// The camera's picture. It runs while this is mounted, and emits each code once as it comes into view.
import { onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue'
import { promiseTimeout, useWakeLock } from '@vueuse/core'
import UiNotice from '@/ui/UiNotice.vue'
import UiSpinner from '@/ui/UiSpinner.vue'

const emit = defineEmits<{ scan: [barcode: string] }>()

const frameGapMs = 120
const frameSideMax = 1280
// A code that was out of view for this long is a new scan.
const repeatAfterMs = 2500

const video = useTemplateRef<HTMLVideoElement>('video')
const failure = ref<'insecure' | 'denied' | 'missing' | 'failed'>()
const isRunning = ref(false)
const wakeLock = useWakeLock()
const canvas = document.createElement('canvas')
let stream: MediaStream | undefined
let isMounted = true

function grabFrame({ videoWidth, videoHeight }: HTMLVideoElement): ImageData | undefined {
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (!context || !video.value || videoWidth === 0) return undefined
  const scale = Math.min(1, frameSideMax / Math.max(videoWidth, videoHeight))
  canvas.width = videoWidth * scale
  canvas.height = videoHeight * scale
  context.drawImage(video.value, 0, 0, canvas.width, canvas.height)
  return context.getImageData(0, 0, canvas.width, canvas.height)
}

async function run() {
  const { startDecoder, decode } = await import('./decoder')
  await startDecoder()
  if (!isMounted) return
  stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1280 }, height: { ideal: 720 } } })
  if (!video.value) return
  video.value.srcObject = stream
  await video.value.play()
  isRunning.value = true
  wakeLock.request('screen').catch(() => undefined)

  let last = { barcode: '', missedMs: 0 }
  while (isMounted && stream.active) {
    const frame = video.value && grabFrame(video.value)
    const barcode = frame && (await decode(frame))
    if (barcode && isMounted && (barcode !== last.barcode || last.missedMs >= repeatAfterMs)) emit('scan', barcode)
    last = barcode ? { barcode, missedMs: 0 } : { ...last, missedMs: last.missedMs + frameGapMs }
    await promiseTimeout(frameGapMs)
  }
  failure.value = 'failed' // unplugged, or taken by another application
}

function stop() {
  stream?.getTracks().forEach((track) => track.stop())
  void wakeLock.release()
}

onMounted(async () => {
  if (!window.isSecureContext) return void (failure.value = 'insecure')
  try {
    await run()
  } catch (error) {
    const { name } = error as Error
    failure.value = name === 'NotAllowedError' ? 'denied' : name === 'NotFoundError' ? 'missing' : 'failed'
  } finally {
    stop()
  }
})
onBeforeUnmount(() => {
  isMounted = false
  stop()
})
</script>

<template>
  <UiNotice v-if="failure" tone="danger">{{ $t(`c.gate.camera.${failure}`) }}</UiNotice>
  <div v-else class="relative grid h-48 place-items-center overflow-hidden rounded-[10px] bg-[#000] sm:h-64">
    <video ref="video" muted playsinline aria-hidden="true" class="absolute inset-0 size-full object-cover" />
    <div v-if="isRunning" class="relative aspect-square h-4/5 rounded-xl border-2 border-[#ffffffcc]" />
    <UiSpinner v-else class="relative size-8 text-[#fff]" />
  </div>
</template>
