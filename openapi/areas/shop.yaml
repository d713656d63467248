defaults:
  pool: none

operations:
  getShop:
    route: GET /api/v1/shop
    tag: shop
    summary: Get the shop's name, appearance and list of pages
    access: public
    cache: by_handler
    responses:
      200: {description: "OK, with an ETag.", schema: Shop}
      304: {description: Not changed since the ETag in If-None-Match.}

  getShopImage:
    route: GET /api/v1/shop/images/{name}
    tag: shop
    summary: Get the logo or an app icon
    access: public
    parameters:
      - name: name
        in: path
        required: true
        description: The kind of image.
        schema: {type: string, enum: [logo, icon_192, icon_512, icon_maskable]}
      - name: v
        in: query
        required: false
        description: As in the image's `url`. With it, caches keep the image for a year.
        schema: {type: string}
    responses:
      200:
        description: OK, with an ETag.
        content:
          image/png: {schema: {type: string, format: binary}}
          image/jpeg: {schema: {type: string, format: binary}}
          image/webp: {schema: {type: string, format: binary}}
      304: {description: Not changed since the ETag in If-None-Match.}
    errors: [NotFound]

  getShopPage:
    route: GET /api/v1/shop/pages/{name}
    tag: shop
    summary: Get the terms, the privacy notice or a help page
    access: public
    priority: browse
    cache: by_handler
    parameters:
      - ShopPageSlug
      - {name: lang, in: query, required: false, description: "The language of `translation`.", schema: {type: string, enum: [zh, en, de, fr, es]}}
    responses:
      200: {description: "OK, with an ETag.", schema: ShopPage}
      304: {description: Not changed since the ETag in If-None-Match.}
    errors: [NotFound, Unavailable]

  getTermsVersion:
    route: GET /api/v1/shop/terms/{number}
    tag: shop
    summary: Get a version of the terms
    description: Each change of the page `terms` is a new version, which is kept. An order in the shop records the version in force.
    access: public
    priority: browse
    pool: readers
    parameters:
      - {name: number, in: path, required: true, description: From 1., schema: {type: integer, minimum: 1}}
    responses:
      200: {description: OK., schema: TermsVersion}
    errors: [NotFound, Unavailable]

  getWebManifest:
    route: GET /manifest.webmanifest
    tag: shop
    summary: Get the web app manifest
    description: With the operator's name, colour and icons.
    access: public
    responses:
      200: {description: "OK, with an ETag.", content: {application/manifest+json: {schema: {type: object}}}}
      304: {description: Not changed since the ETag in If-None-Match.}

  getShopTheme:
    route: GET /theme.css
    tag: shop
    summary: Get the style sheet with the operator's colours
    access: public
    responses:
      200: {description: "OK, with an ETag.", content: {text/css: {schema: {type: string}}}}
      304: {description: Not changed since the ETag in If-None-Match.}

  changeShopAppearance:
    route: PATCH /api/v1/admin/shop/appearance
    tag: staff
    summary: Change the shop's colour, logo and app icons
    description: A member that is absent keeps its value, and null restores the default. If-Match takes `appearance.etag` of `GET /api/v1/shop`.
    permission: {zh: 修改网站外观, en: Change the shop's appearance, roles: []}
    priority: money
    audit: without_bodies
    pool: console
    bodyLimit: 1048576
    parameters: [IfMatch]
    body: ShopAppearanceChange
    responses:
      200: {description: The new appearance., schema: ShopAppearance}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  previewShopPalette:
    route: GET /api/v1/admin/shop/palette
    tag: staff
    summary: Get the colours that the shop would derive from one
    permission: {zh: 预览网站配色, en: Preview the shop's colours, roles: []}
    priority: money
    pool: console
    parameters:
      - name: color
        in: query
        required: false
        description: "A hex value. Default: the shop's default colour."
        schema: {type: string}
    responses:
      200: {description: OK., schema: ShopPalette}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  putShopPage:
    route: PUT /api/v1/admin/shop/pages/{name}
    tag: staff
    summary: Create or replace a page
    description: It is public at once. A shop has at most 50 help pages.
    permission: {zh: 编辑网站页面, en: Write the shop's pages, roles: []}
    priority: money
    audit: without_bodies
    pool: console
    bodyLimit: 1048576
    parameters: [ShopPageSlug, IfMatch]
    body: NewShopPage
    responses:
      200: {description: The page., schema: ShopPage}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  deleteShopPage:
    route: DELETE /api/v1/admin/shop/pages/{name}
    tag: staff
    summary: Delete a page
    permission: {zh: 删除网站页面, en: Delete the shop's pages, roles: []}
    priority: money
    audit: without_bodies
    pool: console
    parameters: [ShopPageSlug, IfMatch]
    responses:
      204: {description: It is deleted.}
    errors: [Unauthenticated, Forbidden, NotFound, PreconditionFailed, PreconditionRequired, Unavailable]

schemas:
  Shop:
    type: object
    required: [name, appearance, pages]
    properties:
      name: {type: string, description: "The operator's name, which is a setting."}
      appearance: {$ref: ShopAppearance}
      pages: {type: array, items: {$ref: ShopPageSummary}}

  ShopAppearance:
    type: object
    required: [color, images, etag]
    properties:
      color: {type: [string, "null"], description: "`#rrggbb`, or null for the default."}
      images:
        type: object
        description: Those that are set.
        properties:
          icon_192: {$ref: ShopImage}
          icon_512: {$ref: ShopImage}
          icon_maskable: {$ref: ShopImage}
          logo: {$ref: ShopImage}
      etag: {type: string, description: For If-Match.}

  ShopImage:
    type: object
    required: [url, width, height]
    properties:
      url: {type: string}
      width: {type: integer}
      height: {type: integer}

  ShopAppearanceChange:
    x-unchecked: [properties]
    type: object
    properties:
      color: {type: [string, "null"], description: A hex value., examples: ["#0b5cad"]}
      images:
        type: [object, "null"]
        description: Files of at most 180,000 bytes each.
        properties:
          logo:
            type: [string, "null"]
            contentEncoding: base64
            description: PNG, JPEG or WebP, at most 2048 pixels wide and high.
          icon_192: {type: [string, "null"], contentEncoding: base64, description: "PNG or WebP, 192 pixels square."}
          icon_512: {type: [string, "null"], contentEncoding: base64, description: "PNG or WebP, 512 pixels square."}
          icon_maskable:
            type: [string, "null"]
            contentEncoding: base64
            description: PNG or WebP, 512 pixels square and opaque. Phones crop its outer fifth.

  ShopPalette:
    type: object
    required: [color, light, dark]
    properties:
      color: {type: string}
      light: {$ref: ShopColorTokens}
      dark: {$ref: ShopColorTokens}

  ShopColorTokens:
    type: object
    description: Colour tokens of the shop's style sheet.
    required: [rail, rail-deep, rail-soft, header, on-header]
    properties:
      rail: {type: string}
      rail-deep: {type: string}
      rail-soft: {type: string}
      header: {type: string}
      on-header: {type: string}

  ShopText:
    type: object
    description: A text in Chinese and English. One of them may be empty.
    required: [zh, en]
    properties:
      zh: {type: string}
      en: {type: string}

  ShopPageSummary:
    type: object
    required: [slug, order, title, updated_at]
    properties:
      slug: {type: string}
      order: {type: integer, minimum: 0, maximum: 9999, description: "Help pages are listed by this number, then by slug."}
      title: {$ref: ShopText}
      updated_at: {type: string, format: date-time}

  ShopPage:
    type: object
    description: "`text` is Markdown, in which HTML is plain text."
    required: [slug, order, title, updated_at, text, etag]
    properties:
      slug: {type: string}
      order: {type: integer, minimum: 0, maximum: 9999, description: "Help pages are listed by this number, then by slug."}
      title: {$ref: ShopText}
      text: {$ref: ShopText}
      updated_at: {type: string, format: date-time}
      etag: {type: string, description: For If-Match.}
      translation: {type: string, description: "The operator's translation of `text` into `lang`, if there is one."}

  TermsVersion:
    type: object
    description: "`text` is Markdown, in which HTML is plain text."
    required: [version, title, text, published_at]
    properties:
      version: {type: integer, minimum: 1}
      title: {$ref: ShopText}
      text: {$ref: ShopText}
      published_at: {type: string, format: date-time}

  NewShopPage:
    x-unchecked: [properties]
    type: object
    required: [title, text]
    properties:
      title:
        type: object
        description: At most 240 bytes each. A language with a text needs a title.
        properties:
          zh: {type: string}
          en: {type: string}
      text:
        type: object
        description: Markdown of at most 100,000 bytes each, in at least one language.
        properties:
          zh: {type: string}
          en: {type: string}
      order: {type: integer, minimum: 0, maximum: 9999, description: "Help pages are listed by this number, then by slug."}
