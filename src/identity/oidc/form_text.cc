#include "identity/oidc/form_text.h"

#include "platform/text/form.h"

namespace chepiao::oidc {

std::string form_text(std::initializer_list<std::pair<std::string_view, std::string_view>> all) {
  auto out = std::string{};
  for (auto const& [name, value] : all) {
    if (!value.empty()) {
      out += (out.empty() ? "" : "&") + escaped(name) + '=' + escaped(value);
    }
  }
  return out;
}

}  // namespace chepiao::oidc
