import mediumZoom from 'medium-zoom'
import { inBrowser, onContentUpdated, type Theme } from 'vitepress'
import DefaultTheme from 'vitepress/theme'
import { Diagram } from './diagram'
import './style.css'

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('Diagram', Diagram)
  },
  setup() {
    if (!inBrowser) return
    const zoom = mediumZoom({ background: 'var(--vp-c-bg)' })
    onContentUpdated(() => zoom.detach().attach('.vp-doc img'))
  }
} satisfies Theme
