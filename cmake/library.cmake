# Domains and libraries of src/. The graph itself is in src/CMakeLists.txt.

# chepiao_domain(NAME [USES domain...]): its libraries may use their own domain, the domains named
# and all below those. The target domain_NAME links all of that, for tests.
function(chepiao_domain name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "USES")
  add_library(domain_${name} INTERFACE)
  set(visible ${name})
  foreach(lower IN LISTS arg_USES)
    get_target_property(below domain_${lower} VISIBLE_DOMAINS)
    list(APPEND visible ${below})
    target_link_libraries(domain_${name} INTERFACE domain_${lower})
  endforeach()
  set_target_properties(domain_${name} PROPERTIES VISIBLE_DOMAINS "${visible}")
endfunction()

# chepiao_library(DOMAIN/NAME [PUBLIC library...] [PRIVATE library...] [EXTERNAL target...]): the
# target DOMAIN_NAME, made of every source under src/DOMAIN/NAME.
#
# Its include root holds one link, to its own folder, so including a library that the graph does not
# give it fails with "file not found", unless its group has it (cmake/groups.cmake). It can only name
# libraries declared before it, so there is no cycle. The roots are shared by all presets, so that ccache
# sees the same paths.
function(chepiao_library path)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "PUBLIC;PRIVATE;EXTERNAL")
  string(REPLACE "/" "_" target "${path}")
  get_filename_component(domain "${path}" DIRECTORY)
  get_target_property(visible domain_${domain} VISIBLE_DOMAINS)
  foreach(used IN LISTS arg_PUBLIC arg_PRIVATE)
    get_filename_component(used_domain "${used}" DIRECTORY)
    string(REPLACE "/" "_" used_target "${used}")
    if(NOT used_domain IN_LIST visible)
      message(FATAL_ERROR "${path} cannot use ${used}: ${used_domain} is not below ${domain}")
    elseif(NOT TARGET ${used_target})
      message(FATAL_ERROR "${path} cannot use ${used}: it is not declared before it")
    endif()
  endforeach()
  list(TRANSFORM arg_PUBLIC REPLACE "/" "_")
  list(TRANSFORM arg_PRIVATE REPLACE "/" "_")

  set(root "${PROJECT_SOURCE_DIR}/build/include/${target}")
  file(MAKE_DIRECTORY "${root}/${domain}")
  if(NOT IS_SYMLINK "${root}/${path}")
    file(CREATE_LINK "../../../../src/${path}" "${root}/${path}" SYMBOLIC)
  endif()

  file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/src/${path}/*.cc")
  list(FILTER sources EXCLUDE REGEX "/main\\.cc$")
  if(sources)
    add_library(${target} STATIC)
    set(how DOMAIN ${domain})
    if("Boost::json" IN_LIST arg_EXTERNAL)
      list(APPEND how JSON)
    endif()
    chepiao_sources(${target} ${how} SOURCES ${sources})
    set_target_properties(${target} PROPERTIES SOURCE_FILES "${sources}") # for cmake/groups.cmake
    target_include_directories(${target} PUBLIC "${root}")
    target_link_libraries(${target} PUBLIC ${arg_PUBLIC} fmt::fmt PRIVATE ${arg_PRIVATE} ${arg_EXTERNAL})
  else()
    add_library(${target} INTERFACE)
    target_include_directories(${target} INTERFACE "${root}")
    target_link_libraries(${target} INTERFACE ${arg_PUBLIC})
  endif()
  target_link_libraries(domain_${domain} INTERFACE ${target})
endfunction()
