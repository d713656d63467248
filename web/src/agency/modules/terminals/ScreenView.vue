<script setup lang="ts">
// One screen of a terminal. Nothing in it can run: SVG is shown as an image, and PNG and JPEG are
// drawn on a canvas, which for a thumbnail also keeps only a small copy in memory.
import { computed, ref, useTemplateRef, watch } from 'vue'
import { getScreenImage, type Screen } from './api'

const props = defineProps<{ terminalId: string; screen: Screen; label: string; thumbnail?: boolean }>()

const thumbnailWidth = 640
const canvas = useTemplateRef<HTMLCanvasElement>('canvas')
const hasFailed = ref(false)
const imageId = computed(() => ('image_id' in props.screen ? props.screen.image_id : undefined))
const text = computed(() => ('body' in props.screen ? props.screen.body : ''))

async function draw(target: HTMLCanvasElement, id: string): Promise<void> {
  const picture = await createImageBitmap(await getScreenImage(props.terminalId, id))
  if (id === imageId.value) {
    const scale = props.thumbnail ? Math.min(1, thumbnailWidth / Math.max(picture.width, picture.height)) : 1
    Object.assign(target, { width: Math.ceil(picture.width * scale), height: Math.ceil(picture.height * scale) })
    target.getContext('2d')?.drawImage(picture, 0, 0, target.width, target.height)
    target.dataset['drawn'] = id
  }
  picture.close()
}

watch([canvas, imageId], ([target, id]) => {
  hasFailed.value = false
  if (target && id) draw(target, id).catch(() => (hasFailed.value = id === imageId.value))
}, { flush: 'post' })

const fit = computed(() => (props.thumbnail ? 'size-full object-contain' : 'mx-auto max-h-[75vh] max-w-full'))
</script>

<template>
  <div class="overflow-hidden bg-[#111] text-[#d6f5dc]" :class="thumbnail ? 'size-full' : 'rounded-lg'">
    <template v-if="imageId">
      <p v-if="hasFailed" class="p-4 text-center text-sm">{{ $t('a.terminals.screens.unreadable') }}</p>
      <canvas v-show="!hasFailed" ref="canvas" role="img" :aria-label="label" :class="fit" />
    </template>
    <img v-else-if="screen.kind === 'svg'" :src="`data:image/svg+xml,${encodeURIComponent(text)}`" :alt="label" :class="fit" />
    <pre v-else-if="thumbnail" role="img" :aria-label="label" dir="ltr" class="p-2 font-mono text-[7px] leading-tight" v-text="text" />
    <pre v-else role="group" tabindex="0" :aria-label="label" dir="ltr" class="max-h-[75vh] overflow-auto p-3 font-mono text-sm" v-text="text" />
  </div>
</template>
