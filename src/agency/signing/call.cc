#include "agency/signing/call.h"

#include <algorithm>

#include "platform/text/form.h"

namespace chepiao::signing {

std::string target_of(std::string_view path,
                      std::span<std::pair<std::string, std::string> const> query) {
  auto out = std::string{};
  while (!path.empty()) {
    auto const end = std::min(path.find('/'), path.size());
    out += escaped(path.substr(0, end));
    path.remove_prefix(end);
    if (!path.empty()) {
      out += '/';
      path.remove_prefix(1);
    }
  }
  return query.empty() ? out : out + "?" + to_form({query.begin(), query.end()});
}

}  // namespace chepiao::signing
