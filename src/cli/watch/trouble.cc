#include "cli/watch/trouble.h"

#include <utility>

namespace chepiao::upstream {

std::string_view name_of(trouble::kind what) {
  switch (what) {
    case trouble::kind::unreachable:
      return "unreachable";
    case trouble::kind::sent_away:
      return "sent_away";
    case trouble::kind::forbidden:
      return "forbidden";
    case trouble::kind::too_often:
      return "too_often";
    case trouble::kind::broken:
      return "broken";
    case trouble::kind::not_understood:
      return "not_understood";
    case trouble::kind::refused:
      return "refused";
    case trouble::kind::signed_out:
      return "signed_out";
    case trouble::kind::not_known:
      return "not_known";
    case trouble::kind::stopping:
      return "stopping";
  }
  std::unreachable();
}

}  // namespace chepiao::upstream
