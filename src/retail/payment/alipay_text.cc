#include "retail/payment/alipay_text.h"

#include <cstddef>

namespace chepiao::payment {

std::string alipay_signed_text(std::map<std::string, std::string> const& fields) {
  auto out = std::string{};
  for (auto const& [name, value] : fields) {
    if (name != "sign") {
      out += out.empty() ? "" : "&";
      out += name + "=" + value;
    }
  }
  return out;
}

std::string_view alipay_signed_part(std::string_view answer, std::string_view name) {
  auto const key = "\"" + std::string{name} + "\":{";
  auto const found = answer.find(key);
  if (found == std::string_view::npos) {
    return {};
  }
  auto const begin = found + key.size() - 1;
  auto depth = 0;
  auto in_text = false;
  for (auto i = begin; i < answer.size(); ++i) {
    auto const c = answer[i];
    if (in_text) {
      i += c == '\\' ? 1U : 0U;
      in_text = c != '"';
    } else if (c == '"') {
      in_text = true;
    } else if (c == '{') {
      ++depth;
    } else if (c == '}' && --depth == 0) {
      return answer.substr(begin, i + 1 - begin);
    }
  }
  return {};
}

}  // namespace chepiao::payment
