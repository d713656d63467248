#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace chepiao::upstream {

// The cookies of one client: by name and path, as a host sets them (RFC 6265). All hosts of a list
// are one service, so a cookie of one is for the others, too. One thread at a time.
class cookie_jar {
 public:
  static constexpr auto kCookiesMax = std::size_t{64};

  void take(std::string_view set_cookie);             // the value of a Set-Cookie header
  std::string for_path(std::string_view path) const;  // "tk=1; route=2", or nothing
  bool has(std::string_view name) const;

  // To be kept and restored.
  std::string text() const;
  static cookie_jar of_text(std::string_view);

 private:
  struct cookie {
    std::string name;
    std::string value;
    std::string path;
  };
  void put(cookie);

  std::vector<cookie> cookies_;
};

}  // namespace chepiao::upstream
