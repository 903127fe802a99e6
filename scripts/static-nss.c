// Makes a static binary ignore /etc/nsswitch.conf.
//
// For a line such as `hosts: myhostname resolve dns`, the GNU C library would load the system's modules, which were built
// for another version of it and can crash the process. Since version 2.34, `files` and `dns` need no module.
#include <nss.h>

#if !__GLIBC_PREREQ(2, 34)
#error "a static build needs version 2.34 or later of the GNU C library"
#endif

__attribute__((constructor)) static void use_built_in_lookups(void) {
    __nss_configure_lookup("hosts", "files dns");
    __nss_configure_lookup("passwd", "files");
    __nss_configure_lookup("services", "files");
}
