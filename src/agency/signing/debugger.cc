#include "agency/signing/debugger.h"

#include <algorithm>
#include <array>

#include "agency/signing/proof.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"
#include "platform/text/hex.h"

namespace chepiao::signing {
namespace {

struct trial {
  slip what;
  bool (*explains)(claim const&, credential const&);
};

bool is_over(parameters const& given, claim const& c, credential const& owner) {
  auto const style = c.by == tier::md5 ? owner.style : sign_style::kv_key;
  return c.by != tier::raw && is_signed_by(owner, c, string_to_sign(given, style), style);
}

bool has_other_style(claim const& c, credential const& owner) {
  auto const styles = std::array{sign_style::kv_key, sign_style::kv_append, sign_style::top};
  return c.by == tier::md5 && std::ranges::any_of(styles, [&](sign_style style) {
           return is_signed_by(owner, c, text_of(c, style), style);
         });
}

bool lacks_key_part(claim const& c, credential const& owner) {
  auto const text = text_of(c, sign_style::kv_key);
  return c.by == tier::hmac &&
         is_signature(c, to_hex(hmac_sha256(bytes_of(owner.secret), bytes_of(text))));
}

bool has_empty_values(claim const& c, credential const& owner) {
  auto text = std::string{};
  for (auto const& [name, value] : c.given) {
    if (name != "sign") {
      text += (text.empty() ? "" : "&") + name + "=" + value;
    }
  }
  return c.by != tier::raw && is_signed_by(owner, c, text, sign_style::kv_key);
}

bool has_escaped_values(claim const& c, credential const& owner) {
  auto given = c.given;
  for (auto& [name, value] : given) {
    value = escaped(value);
  }
  return is_over(given, c, owner);
}

bool lacks_sign_type(claim const& c, credential const& owner) {
  auto given = c.given;
  given.erase("sign_type");
  return is_over(given, c, owner);
}

bool lacks_query(claim const& c, credential const& owner) {
  auto text = c.text;
  auto const mark = text.find('?');
  if (c.by != tier::raw || mark == std::string::npos) {
    return false;
  }
  text.erase(mark, text.find('\n', mark) - mark);
  return is_signed_by(owner, c, text, {});
}

bool lacks_last_line_end(claim const& c, credential const& owner) {
  return c.by == tier::raw &&
         is_signed_by(owner, c, std::string_view{c.text}.substr(0, c.text.size() - 1), {});
}

bool is_in_hex(claim const& c, credential const& owner) {
  return c.by == tier::raw &&
         lower_case(c.signature) == to_hex(hmac_sha256(bytes_of(owner.secret), bytes_of(c.text)));
}

constexpr auto kTrials = std::array{
    trial{{"other_style", "用了另一种 MD5 拼接方式",
           "another way to put the MD5 text together was used"},
          has_other_style},
    trial{{"no_key_part", "待签名串末尾缺少 &key=密钥", "the text lacks &key=SECRET at its end"},
          lacks_key_part},
    trial{{"empty_values", "空值参数不参与签名", "empty values were signed, too"},
          has_empty_values},
    trial{{"escaped_values", "签名前不要做 URL 编码",
           "values were URL-encoded before they were signed"},
          has_escaped_values},
    trial{{"no_sign_type", "sign_type 也要参与签名", "sign_type was left out of the text"},
          lacks_sign_type},
    trial{{"no_query", "路径后的查询串也要参与签名", "the query was left out of the text"},
          lacks_query},
    trial{{"no_last_line_end", "最后一行也要以换行结尾", "the last line lacks its line feed"},
          lacks_last_line_end},
    trial{{"hex", "签名应为 base64，不是十六进制", "the signature is hex, not base64"}, is_in_hex},
};

std::optional<std::size_t> first_difference(std::string_view ours, std::string_view theirs) {
  if (theirs.empty() || ours == theirs) {
    return std::nullopt;
  }
  return static_cast<std::size_t>(std::ranges::mismatch(ours, theirs).in1 - ours.begin());
}

slip const* likely_slip(claim const& c, credential const& owner) {
  auto const found =
      std::ranges::find_if(kTrials, [&](trial const& each) { return each.explains(c, owner); });
  return found == kTrials.end() ? nullptr : &found->what;
}

}  // namespace

explanation explain(claim const& c,
                    credential const* owner,
                    std::string_view their_text,
                    seconds window,
                    instant now) {
  auto out = explanation{.why = find_fault(c, owner, window, now),
                         .text = text_of(c, owner != nullptr ? owner->style : sign_style::kv_key),
                         .differs_at = {}};
  out.differs_at = first_difference(out.text, their_text);
  if (out.why == fault::wrong_signature) {
    out.likely = likely_slip(c, *owner);
  }
  return out;
}

}  // namespace chepiao::signing
