#include "notify/outbox/email_layout.h"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "platform/i18n/map_link.h"
#include "platform/i18n/translator.h"
#include "platform/text/ascii.h"
#include "platform/text/image_header.h"
#include "platform/text/markup_text.h"

// Mail programs drop style sheets and know few layouts, hence inline styles and tables.

namespace chepiao::outbound {
namespace {

std::string html_text(std::string_view text) {
  return markup_text(blank_controls(text), escape_quotes::both);
}

std::string plain_block(email_block const& block, language in) {
  auto out = blank_controls(block.text);
  if (block.style == block_style::highlight) {
    out = "    " + out;
  } else if (block.style == block_style::heading) {
    out = "== " + out + " ==";
  } else if (!block.detail.empty()) {
    out += (block.style == block_style::button ? ":\n" : "\n  ! ") + blank_controls(block.detail);
  }
  for (auto const& row : block.rows) {
    out += fmt::format("{}  {}{}{}", out.empty() ? "" : "\n", blank_controls(row.label),
                       in == language::zh ? "：" : ": ", blank_controls(row.value));
  }
  return out;
}

// The only values that become links are those of maps.
std::string html_value(std::string const& value) {
  auto const map = map_name(value);
  return map.empty() ? html_text(value)
                     : fmt::format(R"(<a href="{}">{}</a>)", html_text(value), map);
}

std::string html_rows(email_block const& block) {
  auto const is_amounts = block.style == block_style::amounts;
  auto out = std::string{R"(<table width="100%" style="border-collapse:collapse;font-size:15px">)"};
  for (auto const& row : block.rows) {
    auto const is_result = is_amounts && &row == &block.rows.back();
    // A word such as "Remboursement" widens its column; only long labels may break anywhere.
    auto const* const label_style = row.label.size() <= 18
                                        ? "width:28%;color:#475569;word-break:normal"
                                        : "width:28%;color:#475569";
    out += fmt::format(
        R"(<tr valign="top"><th scope="row" align="left" style="padding:3px 12px 3px 0;{0}{1}">{2})"
        R"(</th><td style="padding:3px 0;{0}{3}">{4}</td></tr>)",
        is_result ? "font-weight:700;border-top:1px solid #cbd5e1;" : "font-weight:400;",
        is_amounts ? "" : label_style, html_text(row.label),
        is_amounts ? "text-align:right;white-space:nowrap" : "", html_value(row.value));
  }
  return out + "</table>";
}

std::string html_card(email_block const& block, email_brand const& brand) {
  auto const warning =
      block.detail.empty()
          ? std::string{}
          : fmt::format(R"(<p style="margin:0 0 4px;font-weight:600;color:#b42318">{}</p>)",
                        html_text(block.detail));
  return fmt::format(
      R"(<div style="margin:12px 0;padding:12px;border:1px solid #cbd5e1;border-radius:6px">)"
      R"(<p style="margin:0 0 4px;font-weight:700;color:{}">{}</p>{}{}</div>)",
      brand.accent, html_text(block.text), warning, html_rows(block));
}

std::string html_block(email_block const& block, email_brand const& brand) {
  auto const text = html_text(block.text);
  switch (block.style) {
    case block_style::paragraph:
      return fmt::format("<p>{}</p>", text);
    case block_style::highlight:
      return fmt::format(R"(<p style="font-size:18px;font-weight:600;margin:16px 0">{}</p>)", text);
    case block_style::button:
      return fmt::format(
          R"(<p style="margin:20px 0 8px"><a href="{0}" style="display:inline-block;background:{2};)"
          R"(color:#fff;padding:10px 20px;border-radius:6px;text-decoration:none;font-weight:600">)"
          R"({1}</a></p><p style="margin:0;font-size:12px;color:#475569;word-break:break-all">{0}</p>)",
          html_text(block.detail), text, brand.accent);
    case block_style::heading:
      return fmt::format(R"(<h2 style="font-size:18px;margin:28px 0 8px">{}</h2>)", text);
    case block_style::note:
      return fmt::format(R"(<p style="margin:10px 0;font-size:13px;color:#475569">{}</p>)", text);
    case block_style::card:
      return html_card(block, brand);
    case block_style::amounts:
      return html_rows(block);
  }
  std::unreachable();
}

// Outlook ignores max-width, so the size is given in full.
std::string html_logo(image_header const& image) {
  auto const scale = std::min(32.0 / image.height, 176.0 / image.width);
  return fmt::format(R"(<img src="cid:{}" alt="" width="{:.0f}" height="{:.0f}" )"
                     R"(style="vertical-align:middle;margin-right:10px">)",
                     kLogoContentId, image.width * scale, image.height * scale);
}

}  // namespace

letter_text lay_out(email_content const& content,
                    language in,
                    std::string_view sender,
                    email_brand const& brand) {
  auto out = letter_text{.subject = blank_controls(content.subject), .plain = {}, .html = {}};
  auto const footer = translator{in}("email.footer");
  auto body = std::string{};
  for (auto const& block : content.blocks) {
    out.plain += plain_block(block, in) + "\n\n";
    body += html_block(block, brand);
  }
  out.plain += fmt::format("-- \n{}\n{}\n", blank_controls(sender), footer);
  auto header = html_text(sender);
  if (auto const image = brand.logo ? read_image_header(*brand.logo) : std::nullopt) {
    auto const format = std::string{image->format == image_format::png    ? "png"
                                    : image->format == image_format::jpeg ? "jpeg"
                                                                          : "webp"};
    out.logo = mail_attachment{"logo." + format, "image/" + format, *brand.logo};
    header = html_logo(*image) + header;
  }
  out.html = fmt::format(
      R"(<!doctype html><html lang="{}"><head><meta charset="utf-8"><meta name="viewport" )"
      R"(content="width=device-width,initial-scale=1"><title>{}</title></head>)"
      R"(<body style="margin:0;background:#f1f5f9"><div style="max-width:600px;margin:0 auto;)"
      R"(background:#fff;color:#0f172a;word-break:break-word;)"
      R"(font:16px/1.5 system-ui,'PingFang SC','Microsoft YaHei',sans-serif">)"
      R"(<div style="padding:14px 20px;font-size:18px;font-weight:700;background:{};color:{}">{})"
      R"(</div><div style="padding:8px 20px">{}<p style="font-size:13px;color:#475569;)"
      R"(border-top:1px solid #e2e8f0;padding-top:16px;margin-top:24px">{}</p></div></div>)"
      "</body></html>\n",
      language_tag(in), html_text(out.subject), brand.header, brand.on_header, header, body,
      html_text(footer));
  return out;
}

}  // namespace chepiao::outbound
